Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [7, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &32
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a5a5578e05d44f2ebf7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a5a5578e05d44f2ebf7623d51aa7c498', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &3 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a5a5578e05d44f2ebf7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a5a5578e05d44f2ebf7623d51aa7c498'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 572b534505694864bf4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "572b534505694864bf44909aa9d75f41", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 572b534505694864bf4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "572b534505694864bf44909aa9d75f41"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &28
        - &30 [{id: &10 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [{id: &11 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &12 {actor: A, label: 4174854461, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [{id: &13 {actor: A, label: 1861290266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &14 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &5 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &6 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &7 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &8 {actor: B, label: 1861290266, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &9 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &29 [&16 {slot: A, request: POST /after/timeout/atomic, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &15 {slot: B, request: POST /after/timeout/atomic, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &17 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798830755.9479458, length: 0.13876771926879883}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &18 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &19 [13436, 14473, 22278, 25935, 32841, 34171, 35859, 36241, 36523, 37417, 37547, 38607, 39283, 39951, 40445, 42153, 42527, 42661, 43629, 43631, 46447, 46815]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cf3077a07a8b4fdf8fc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cf3077a07a8b4fdf8fce5502c3f86bc8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cf3077a07a8b4fdf8fc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cf3077a07a8b4fdf8fce5502c3f86bc8'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4bc918893e9c432aa37\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4bc918893e9c432aa3775c77e37bc2ec", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4bc918893e9c432aa37\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4bc918893e9c432aa3775c77e37bc2ec"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798830756.11445, length: 0.1310100555419922}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 11d8464ab95d4eadb67\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "11d8464ab95d4eadb6742dc4dfa13fa5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - *22
        - *23
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 11d8464ab95d4eadb67\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "11d8464ab95d4eadb6742dc4dfa13fa5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 115320e511564f14858\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "115320e511564f148583f2c6402389d7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 115320e511564f14858\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "115320e511564f148583f2c6402389d7"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *17
        logs: {}
        state:
          clock: {start: 1798830756.285723, length: 0.15964651107788086}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &61 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock deeebae49fdc44c2965\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'deeebae49fdc44c29656f5d9212a8e8d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - *22
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d1269c51fbcb404cbc4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd1269c51fbcb404cbc4fc2d2516d7f66', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5377b2ba9f4445bf810\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5377b2ba9f4445bf8104c582e3ea4e7f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b31d4f72cb244768b92\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b31d4f72cb244768b92f3e73e42f8be9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ade3e937b9d741e58f1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ade3e937b9d741e58f1f5829197e7b57', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1bff9ac2851146028e8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1bff9ac2851146028e86e1002cd8c402", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock deeebae49fdc44c2965\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'deeebae49fdc44c29656f5d9212a8e8d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1bff9ac2851146028e8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1bff9ac2851146028e86e1002cd8c402"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *30
            - *31
            - &65 [&35 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &77 [&36 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &78 [&37 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &79 [&38 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&39 {id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &40 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &41 [{id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&42 {id: &80 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &44 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &45 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &46 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *29
            endings: *17
            logs: {}
            state:
              clock: {start: 1798830756.5407832, length: 0.21990728378295898}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *19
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
        serial: *32
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *20, conditions: &33 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *20
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0c59c5c33e0c45bf98d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0c59c5c33e0c45bf98dfc0eef132be23", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0c59c5c33e0c45bf98d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0c59c5c33e0c45bf98dfc0eef132be23"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f3099e152ff4455c8aa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f3099e152ff4455c8aa315dd73cf83eb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f3099e152ff4455c8aa\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f3099e152ff4455c8aa315dd73cf83eb'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830756.7899833, length: 0.2300562858581543}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89989}], [{Expiring: 89989}]], &102 [[{Expiring: 89988}], [{Expiring: 89982}]], [[{Expiring: 89978}], [Absent]], [[Absent], [{Expiring: 89995}]], &94 [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89984}], [{Expiring: 89972}]], [[{Expiring: 89970}], [{Expiring: 89968}]], [[{Expiring: 89959}], [Absent]]]
            has_references: false
          - trial: {plan: &34 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *33, is_replay: false}
            run:
              Ok:
                plan: *34
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock cff83594c8c84729b4c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cff83594c8c84729b4c0ccd485ca9844', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3a209aaf7b504a9c9d0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3a209aaf7b504a9c9d06999c9fb37bf6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 810df9a78a8a43d584e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "810df9a78a8a43d584e8809defbd7fdd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 93a63d4516294b2db33\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "93a63d4516294b2db336e93709ce7620", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 41b483aac2f74579aa1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "41b483aac2f74579aa1d82f093504b6b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock af7c452df23d4960b7f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'af7c452df23d4960b7f4df3e10f4c885', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cff83594c8c84729b4c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cff83594c8c84729b4c0ccd485ca9844'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock af7c452df23d4960b7f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'af7c452df23d4960b7f4df3e10f4c885'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *30
                - &47 [*35, 2]
                - [*36, 3]
                - [*37, 4]
                - [*38, 5]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*39, 7]
                - *40
                - *41
                - [*42, 6]
                - *43
                - *44
                - *45
                - *46
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830757.0419734, length: 0.26253724098205566}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89945}], [{Expiring: 89943}]]
                  - [[{Expiring: 89938}], [{Expiring: 89937}]]
                  - [[{Expiring: 89934}], [{Expiring: 89929}]]
                  - [[{Expiring: 89925}], [{Expiring: 89918}]]
                  - [[{Expiring: 89914}], [{Expiring: 89913}]]
                  - [[{Expiring: 89910}], [{Expiring: 89901}]]
                  - [[{Expiring: 89900}], [{Expiring: 89899}]]
                  - [[{Expiring: 89896}], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89986}], [{Expiring: 89985}]]
                  - [[{Expiring: 89983}], [{Expiring: 89983}]]
                  - [[{Expiring: 89971}], [{Expiring: 89967}]]
                  - [[{Expiring: 89962}], [Absent]]
            has_references: false
          - trial: {plan: *34, conditions: &48 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *34
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a147f04c319a4f1fb0a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a147f04c319a4f1fb0a0beb09fd43f8b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ef2c551a3dbd4924931\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ef2c551a3dbd49249318aaf927301cc6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &63 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &64 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ef2c551a3dbd4924931\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ef2c551a3dbd49249318aaf927301cc6'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &62 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a147f04c319a4f1fb0a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a147f04c319a4f1fb0a0beb09fd43f8b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *30
                - *47
                - [&55 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&56 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&57 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&58 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&66 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - &67 [&59 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - &60 [&82 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830757.3327951, length: 0.304598331451416}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 89990}]], &68 [[{Expiring: 89984}], [{Expiring: 89980}]], [[{Expiring: 89971}], [{Expiring: 89965}]], [[{Expiring: 89955}], [{Expiring: 89948}]], [[{Expiring: 89944}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*14, *6], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0e153750ad8545c6986\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0e153750ad8545c6986883dea21ecb34", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0e153750ad8545c6986\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0e153750ad8545c6986883dea21ecb34"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ca939338b98141618c3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ca939338b98141618c3b5f68870df611', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ca939338b98141618c3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ca939338b98141618c3b5f68870df611'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *30
                - *31
                - *50
                - *51
                - [*35, 5]
                - [&73 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&74 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &75 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830757.6912994, length: 0.2904787063598633}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89983}], [{Expiring: 89977}]], [[{Expiring: 89974}], [{Expiring: 89956}]], [[{Expiring: 89952}], [{Expiring: 89946}]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89990}], [{Expiring: 89982}]], [[{Expiring: 89966}], [{Expiring: 89963}]], [[{Expiring: 89954}], [{Expiring: 89946}]], [[{Expiring: 89937}], [{Expiring: 89934}]], [[{Expiring: 89917}], [Absent]]]
            has_references: false
          - trial: {plan: &52 {order: [A, B], pauses: [*13], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eeba931eaeb84d9690a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eeba931eaeb84d9690a81867a833ae74', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - *53
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0121ce3f0c16497e923\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0121ce3f0c16497e9235cdba9264a28f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0121ce3f0c16497e923\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0121ce3f0c16497e9235cdba9264a28f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock eeba931eaeb84d9690a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'eeba931eaeb84d9690a81867a833ae74'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *30
                - *31
                - *50
                - &70 [*35, 4]
                - &71 [*55, 5]
                - &72 [*56, 6]
                - [*57, 7]
                - [*58, 8]
                - &92 [*59, 3]
                - *60
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830758.038863, length: 0.28986287117004395}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89994}]], &76 [[{Expiring: 89986}], [{Expiring: 89984}]], [[{Expiring: 89976}], [{Expiring: 89975}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89978}], [{Expiring: 89978}]], [[{Expiring: 89976}], [{Expiring: 89962}]], [[{Expiring: 89958}], [{Expiring: 89957}]], [[{Expiring: 89949}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 39a89ef85714442c836\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "39a89ef85714442c83612985b4c03571", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *62
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 30c0907c98a34c2ca69\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "30c0907c98a34c2ca69e2d578c8c155a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *63
                - *64
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 30c0907c98a34c2ca69\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "30c0907c98a34c2ca69e2d578c8c155a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 39a89ef85714442c836\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "39a89ef85714442c83612985b4c03571"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *30
                - *31
                - *65
                - [*55, 4]
                - [*56, 5]
                - [*57, 6]
                - [*58, 7]
                - &81 [*66, 2]
                - *67
                - *60
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830758.400023, length: 0.4229884147644043}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89998}]], *68, [[Absent], [{Expiring: 89996}]], [[{Expiring: 89988}], [{Expiring: 89978}]], [[{Expiring: 89965}], [{Expiring: 89955}]], [[{Expiring: 89947}], [{Expiring: 89937}]], [[{Expiring: 89929}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*13, *8], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5af23561366e4aed9ad\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5af23561366e4aed9ad0346133e05384", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 48ce2e3481654a49b7f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "48ce2e3481654a49b7f90eb7b12f33ba", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5af23561366e4aed9ad\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5af23561366e4aed9ad0346133e05384"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 48ce2e3481654a49b7f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "48ce2e3481654a49b7f90eb7b12f33ba"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *30
                - *31
                - *50
                - *70
                - *71
                - *72
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*73, 8]
                - [*74, 7]
                - *75
                reached: 2
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830758.9016109, length: 0.48674988746643066}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89986}], [{Expiring: 89983}]], [[{Expiring: 89968}], [{Expiring: 89962}]], [[Absent], [{Expiring: 89995}]], *76, [[{Expiring: 89981}], [{Expiring: 89971}]], [[{Expiring: 89941}], [{Expiring: 89932}]], [[{Expiring: 89916}], [{Expiring: 89886}]], [[{Expiring: 89866}], [{Expiring: 89855}]], [[{Expiring: 89848}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: &83 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4813167e7a384c0f83e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4813167e7a384c0f83e0d967734893ed", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *62
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e5044259205f4db9a8b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e5044259205f4db9a8b91309c5f1b79b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d43892f5362844ae8f0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd43892f5362844ae8f0b4e1edd048e78', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c81ad4c1663b481d979\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c81ad4c1663b481d979d1267463dcfe8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e34f64b7a3bc49e5b66\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e34f64b7a3bc49e5b669b5d2a3c53d06', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a315f0df6b0f4065976\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a315f0df6b0f40659763098160235422', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4418f321d1934faf978\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4418f321d1934faf978e12ad83b4e53f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8d92dee6b6a8424f96b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8d92dee6b6a8424f96b64bf5f0c08a58", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 08ba60e939ac4badb20\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "08ba60e939ac4badb2043910c6da07fa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f0b522f9757a40d58fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f0b522f9757a40d58fe136667d19648a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7fd9a0869049402fbf7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7fd9a0869049402fbf7d54c596634606", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3937074e57704617b7c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3937074e57704617b7cebeaba6b62239", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 364a3565642d48ddad6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "364a3565642d48ddad6b317cf9f7e6aa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *63
                - *64
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 364a3565642d48ddad6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "364a3565642d48ddad6b317cf9f7e6aa"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *53
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4813167e7a384c0f83e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4813167e7a384c0f83e0d967734893ed"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Ended: B}, {Answered: 2}, {Answered: 19}, {Answered: 20}, {Ended: A}]
                trace:
                - *30
                - *31
                - *65
                - *77
                - *78
                - *79
                - [&84 {id: *80, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&85 {id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [&86 {id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [&87 {id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&88 {id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&89 {id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [&90 {id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&91 {id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [*55, 15]
                - [*56, 16]
                - [*57, 17]
                - [*58, 18]
                - *81
                - [*59, 19]
                - &93 [*82, 20]
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830759.5490854, length: 0.802757740020752}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states:
                  - [[Absent], [{Expiring: 89995}]]
                  - [[{Expiring: 89989}], [{Expiring: 89985}]]
                  - [[{Expiring: 89932}], [{Expiring: 89921}]]
                  - [[{Expiring: 89890}], [{Expiring: 89887}]]
                  - [[{Expiring: 89872}], [{Expiring: 89865}]]
                  - [[{Expiring: 89848}], [{Expiring: 89833}]]
                  - [[{Expiring: 89818}], [{Expiring: 89808}]]
                  - [[{Expiring: 89778}], [{Expiring: 89734}]]
                  - [[{Expiring: 89715}], [{Expiring: 89701}]]
                  - [[{Expiring: 89640}], [{Expiring: 89618}]]
                  - [[{Expiring: 89585}], [{Expiring: 89570}]]
                  - [[{Expiring: 89535}], [{Expiring: 89519}]]
                  - [[{Expiring: 89502}], [{Expiring: 89500}]]
                  - [[{Expiring: 89483}], [{Expiring: 89481}]]
                  - [[{Expiring: 89474}], [{Expiring: 89472}]]
                  - [[{Expiring: 89469}], [{Expiring: 89467}]]
                  - [[{Expiring: 89466}], [{Expiring: 89463}]]
                  - [[{Expiring: 89444}], [{Expiring: 89440}]]
                  - [[{Expiring: 89399}], [{Expiring: 89371}]]
                  - [[{Expiring: 89353}], [{Expiring: 89334}]]
                  - [[{Expiring: 89319}], [Absent]]
            has_references: false
          - trial: {plan: *52, conditions: *83, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 41b58c42720643df91a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "41b58c42720643df91a32aecafe96181", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - *53
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock adb4f650c1754093b45\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'adb4f650c1754093b45859baec4d6b39', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 13accc0d7977469a92b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "13accc0d7977469a92be800b0fc4464d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6fc325afa110482e897\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6fc325afa110482e89792fd98f7f080c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e8589033aa7c47f6abe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e8589033aa7c47f6abeb281660c4bec7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4f368f802072431ea56\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4f368f802072431ea56258496931d52a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5ec8f0cd50574bbb8af\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5ec8f0cd50574bbb8aff12aa486ea5f3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6d53ad4953c74018acb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6d53ad4953c74018acb6022b6471a603", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c8034e4ba8ad4141bc2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c8034e4ba8ad4141bc25b786e11a12d5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cec5fdc19a3241babd4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cec5fdc19a3241babd433783f66ecf60', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ebc7d697145349c98f0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ebc7d697145349c98f075d874b821e75', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f57e815ef1e7462aaa1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f57e815ef1e7462aaa155ba22f43631b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8763504f25364953bba\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8763504f25364953bba9b8b0acfdf841", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8763504f25364953bba\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8763504f25364953bba9b8b0acfdf841"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 41b58c42720643df91a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "41b58c42720643df91a32aecafe96181"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Ended: B}, {Answered: 3}, {Answered: 20}, {Ended: A}]
                trace:
                - *30
                - *31
                - *50
                - *70
                - [*36, 5]
                - [*37, 6]
                - [*38, 7]
                - [*84, 8]
                - [*85, 9]
                - [*86, 10]
                - [*87, 11]
                - [*88, 12]
                - [*89, 13]
                - [*90, 14]
                - [*91, 15]
                - [*55, 16]
                - [*56, 17]
                - [*57, 18]
                - [*58, 19]
                - *92
                - *93
                reached: 1
                exchanges: *29
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798830760.5047622, length: 0.7886998653411865}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *18
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states:
                  - [[Absent], [{Expiring: 89998}]]
                  - *94
                  - [[{Expiring: 89990}], [{Expiring: 89989}]]
                  - [[{Expiring: 89846}], [{Expiring: 89823}]]
                  - [[{Expiring: 89809}], [{Expiring: 89800}]]
                  - [[{Expiring: 89777}], [{Expiring: 89770}]]
                  - [[{Expiring: 89744}], [{Expiring: 89739}]]
                  - [[{Expiring: 89718}], [{Expiring: 89709}]]
                  - [[{Expiring: 89685}], [{Expiring: 89679}]]
                  - [[{Expiring: 89662}], [{Expiring: 89656}]]
                  - [[{Expiring: 89642}], [{Expiring: 89631}]]
                  - [[{Expiring: 89606}], [{Expiring: 89598}]]
                  - [[{Expiring: 89582}], [{Expiring: 89574}]]
                  - [[{Expiring: 89556}], [{Expiring: 89553}]]
                  - [[{Expiring: 89537}], [{Expiring: 89535}]]
                  - [[{Expiring: 89528}], [{Expiring: 89527}]]
                  - [[{Expiring: 89517}], [{Expiring: 89505}]]
                  - [[{Expiring: 89498}], [{Expiring: 89488}]]
                  - [[{Expiring: 89462}], [{Expiring: 89458}]]
                  - [[{Expiring: 89430}], [{Expiring: 89419}]]
                  - [[{Expiring: 89410}], [Absent]]
            has_references: false
          - trial: {plan: *61, conditions: &95 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1be1829f46174e5d960\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1be1829f46174e5d96064976920f809b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 884434efc0a44e839e6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "884434efc0a44e839e62a28bd55dec27", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1be1829f46174e5d960\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1be1829f46174e5d96064976920f809b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &96 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &97
                - *30
                - *31
                - *65
                - *81
                - [*59, 4]
                - [*82, 5]
                reached: 1
                exchanges: &98 [*16, {slot: B, request: POST /after/timeout/atomic, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: &99 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
                logs: {}
                state:
                  clock: {start: 1798830761.407149, length: 0.41316938400268555}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &100 [{key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89981}], [{Expiring: 89969}]], [[{Expiring: 89791}], [{Expiring: 89790}]], [[{Expiring: 89766}], [{Expiring: 89754}]], [[{Expiring: 89747}], [{Expiring: 89729}]], [[{Expiring: 89726}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: &101 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3c64294b9d3b45b3a1f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3c64294b9d3b45b3a1fc2217ec426f90", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8678ea6aec2c4acc817\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8678ea6aec2c4acc8179f4897e87be88", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3c64294b9d3b45b3a1f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3c64294b9d3b45b3a1fc2217ec426f90"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: *98
                endings: *99
                logs: {}
                state:
                  clock: {start: 1798830761.9404864, length: 0.3243706226348877}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *100
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [{Expiring: 89994}]], *102, [[{Expiring: 89885}], [{Expiring: 89876}]], [[{Expiring: 89848}], [{Expiring: 89841}]], [[{Expiring: 89833}], [{Expiring: 89822}]], [[{Expiring: 89808}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*10, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 108, function: null, is_package: false}, {file: wallet.py, line: 108, function: after, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
