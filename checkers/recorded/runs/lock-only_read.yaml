Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &28
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock fc41bcb4a39c42cf96e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fc41bcb4a39c42cf96ea7250cd7c4aa1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fc41bcb4a39c42cf96e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fc41bcb4a39c42cf96ea7250cd7c4aa1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &2 {Redis: {name: INCRBY, text: INCRBY points 1, arguments: [!bytes 'points', [49]], keys: [[INCRBY, !bytes 'points']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "51"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 04a188d3ccbb46f1a2a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "04a188d3ccbb46f1a2a03de898e3e03b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 04a188d3ccbb46f1a2a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "04a188d3ccbb46f1a2a03de898e3e03b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "52"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &23
        - &25 [{id: &8 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &26 [{id: &9 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &10 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: A, label: 1666691920, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &4 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &5 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &6 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &7 {actor: B, label: 1666691920, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &24 [&13 {slot: A, request: POST /only_read, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "100"}, &12 {slot: B, request: POST /only_read, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "100"}]
        endings: &14 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "100", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798830799.1859522, length: 0.44617366790771484}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &15 [{key: [0, !bytes 'points'], old: "50", new: "52", has_ttl: false}]
          expired_keys: []
          ports: &16 [13518, 20925, 21687, 26002, 32789, 33491, 34197, 37061, 40293, 41053, 41231, 42317, 42877, 43163, 43443, 44267, 44497, 44763, 44797, 45265, 45703, 46765]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8d3050e2002f4acdb1b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8d3050e2002f4acdb1bffa5ef99034fd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8d3050e2002f4acdb1b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8d3050e2002f4acdb1bffa5ef99034fd"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "51"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 46121b2f1a5941058dd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "46121b2f1a5941058dd2d729ad9c70b9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 46121b2f1a5941058dd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "46121b2f1a5941058dd2d729ad9c70b9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "52"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*12, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798830799.752865, length: 0.4770221710205078}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *15
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d012f4eb27374685813\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd012f4eb2737468581377d1bd1500c21', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *18
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d012f4eb27374685813\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd012f4eb2737468581377d1bd1500c21'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8eec7b0d6cfb4c4ea17\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8eec7b0d6cfb4c4ea1758f77130ad4bf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8eec7b0d6cfb4c4ea17\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8eec7b0d6cfb4c4ea1758f77130ad4bf"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *14
        logs: {}
        state:
          clock: {start: 1798830800.3087976, length: 0.3292515277862549}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *15
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &29
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3d34757b6bf44b9d8fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3d34757b6bf44b9d8feac7f76d57e3a6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3d34757b6bf44b9d8fe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3d34757b6bf44b9d8feac7f76d57e3a6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: [*13]
          endings: {A: *3}
          logs: {}
          state:
            clock: {start: 1798830801.4047222, length: 0.23651885986328125}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: &27 [{key: [0, !bytes 'points'], old: "50", new: "51", has_ttl: false}]
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b63af0c9428643b5b37\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b63af0c9428643b5b37771da6642871d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b63af0c9428643b5b37\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b63af0c9428643b5b37771da6642871d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 88f75ffd52bb42b0b1a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "88f75ffd52bb42b0b1a4aec65852cc0f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace:
            - *25
            - *26
            - &42 [&32 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&33 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &34 [&39 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &35 [*13, {slot: B, request: POST /only_read, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>423 Locked</title>\n<h1>Locked</h1>\n<p>The resource that is being accessed is locked.</p>\n"}]
            endings: &36 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
            logs: {}
            state:
              clock: {start: 1798830800.8594155, length: 0.44535136222839355}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *27
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *28
        order_varies: false
        entries:
        - *29
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *17, conditions: &30 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *17
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 60d1a72729b44864ab9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "60d1a72729b44864ab955f160f1e88d2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 60d1a72729b44864ab9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "60d1a72729b44864ab955f160f1e88d2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bc5a6c9c9ae947d6a40\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bc5a6c9c9ae947d6a403b5c58e0746d4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock bc5a6c9c9ae947d6a40\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'bc5a6c9c9ae947d6a403b5c58e0746d4'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                events: *22
                trace: *23
                reached: 0
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1798830802.0727267, length: 0.5927364826202393}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *15
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *30
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89991}]], [[{Expiring: 89966}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89981}], [{Expiring: 89978}]], [[{Expiring: 89965}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &31 {order: [A, B], pauses: [*9], swaps_workers: false}, conditions: *30, is_replay: false}
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 54505b2e3786433aad5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "54505b2e3786433aad5872480fb0992c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 29103d10c7ad434f886\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "29103d10c7ad434f8865e08f21b0f705", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 54505b2e3786433aad5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "54505b2e3786433aad5872480fb0992c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *25
                - &37 [*32, 2]
                - &38 [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*33, 3]
                - *34
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798830802.7287304, length: 0.6321911811828613}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *27
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *30, states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89839}], [{Expiring: 89819}]], [[{Expiring: 89720}], [{Expiring: 89717}]], [[{Expiring: 89699}], [Absent]], [[Absent], [Absent]]]}
            has_references: false
          - trial: {plan: *31, conditions: &40 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1afd3e1450d24956ad8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1afd3e1450d24956ad854f1305530d0b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a133f28fd5145c09c7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a133f28fd5145c09c75f1b53621d704", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1a133f28fd5145c09c7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1a133f28fd5145c09c75f1b53621d704"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "51"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1afd3e1450d24956ad8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1afd3e1450d24956ad854f1305530d0b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "52"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *25
                - *37
                - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *38
                - [*33, 6]
                - [*39, 7]
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1798830803.3839273, length: 0.22759199142456055}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *15
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *40
                  states: [[[Absent], [{Expiring: 90000}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89994}]], [[{Expiring: 89990}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &41 {order: [A, B], pauses: [*10, *5], swaps_workers: false}, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f7a44487d8714c43a02\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f7a44487d8714c43a0294db9c6c7707d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f7a44487d8714c43a02\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f7a44487d8714c43a0294db9c6c7707d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ed0e083a435e41fda77\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ed0e083a435e41fda77259186efaf55d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *19
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ed0e083a435e41fda77\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ed0e083a435e41fda77259186efaf55d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *25
                - *26
                - *42
                - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 4]
                - [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1798830803.6683207, length: 0.7927491664886475}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *15
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *40
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89982}], [{Expiring: 89949}]], [[Absent], [{Expiring: 89979}]], [[{Expiring: 89962}], [{Expiring: 89926}]], [[{Expiring: 89894}], [{Expiring: 89847}]], [[{Expiring: 89798}], [{Expiring: 89782}]], [[{Expiring: 89770}], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*8, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 41, function: locked, is_package: false}, {file: wallet.py, line: 82, function: only_read, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
