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
      serial: &29
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eb7db974fee84ea3bbc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eb7db974fee84ea3bbc5f2b39261eb48', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance eb7db974fee84ea3bbc\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'eb7db974fee84ea3bbc5f2b39261eb48', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock eb7db974fee84ea3bbc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'eb7db974fee84ea3bbc5f2b39261eb48'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 912bf4ea02ce4add89e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "912bf4ea02ce4add89e595b8dbd48e3d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 912bf4ea02ce4add89e\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "912bf4ea02ce4add89e595b8dbd48e3d", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 912bf4ea02ce4add89e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "912bf4ea02ce4add89e595b8dbd48e3d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &25
        - &27 [{id: &9 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &10 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [{id: &11 {actor: A, label: 2288106820, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &57 [{id: &12 {actor: A, label: 1861290266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &13 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &4 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &6 {actor: B, label: 2288106820, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &7 {actor: B, label: 1861290266, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &8 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &26 [&15 {slot: A, request: POST /after/timeout/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &14 {slot: B, request: POST /after/timeout/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798830720.5098696, length: 0.2803165912628174}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, &93 {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &18 [12097, 14506, 15018, 18464, 33197, 33349, 33707, 34353, 34813, 35287, 35887, 36155, 36417, 37177, 37445, 37507, 38153, 40439, 41163, 41233, 42103, 43739]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 22c803bbbe244f5dade\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "22c803bbbe244f5dadee7c67a530aa2d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 22c803bbbe244f5dade\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "22c803bbbe244f5dadee7c67a530aa2d", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 22c803bbbe244f5dade\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "22c803bbbe244f5dadee7c67a530aa2d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9622b0d79891437c91d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9622b0d79891437c91d155b99876bfb3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9622b0d79891437c91d\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9622b0d79891437c91d155b99876bfb3", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9622b0d79891437c91d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9622b0d79891437c91d155b99876bfb3"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &36
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &37 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830720.836978, length: 0.25479936599731445}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *17
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c3b3b5460d894510a58\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c3b3b5460d894510a58e857760632304', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c3b3b5460d894510a58\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c3b3b5460d894510a58e857760632304', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c3b3b5460d894510a58\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c3b3b5460d894510a58e857760632304'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bd526f399741457480f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bd526f399741457480f4fa669faa66d2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance bd526f399741457480f\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'bd526f399741457480f4fa669faa66d2', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock bd526f399741457480f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'bd526f399741457480f4fa669faa66d2'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830721.1375394, length: 0.25913023948669434}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *17
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &66 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e21c360e2b6b4c06a10\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e21c360e2b6b4c06a107d713e9f9a902', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance e21c360e2b6b4c06a10\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'e21c360e2b6b4c06a107d713e9f9a902', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 200b3154178840aa8bb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "200b3154178840aa8bb987a889b64c76", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c9a0673a3fd340ee848\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c9a0673a3fd340ee84834ebff265e74e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c288554f1e11416893f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c288554f1e11416893f6865642f0915f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0a668ec37cb8464f89b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0a668ec37cb8464f89b9c74b6bf774c1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7c75e024c8984b1eacf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7c75e024c8984b1eacfeecf07a7ee958", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e21c360e2b6b4c06a10\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e21c360e2b6b4c06a107d713e9f9a902'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 7c75e024c8984b1eacf\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "7c75e024c8984b1eacfeecf07a7ee958", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7c75e024c8984b1eacf\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7c75e024c8984b1eacfeecf07a7ee958"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &95 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &96
            - *27
            - *28
            - &68 [&40 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &85 [&41 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &86 [&42 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &87 [&43 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&44 {id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &45 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &46 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&47 {id: &88 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &48 [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &49 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &50 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &51 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830721.5701814, length: 0.3316457271575928}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *17
              expired_keys: []
              ports: *18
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
        serial: *29
        order_varies: false
        entries:
        - Reference:
            plan: {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3da3edc2aa5f4bbbb90\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3da3edc2aa5f4bbbb9050d5f0a81aa30", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3da3edc2aa5f4bbbb90\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3da3edc2aa5f4bbbb9050d5f0a81aa30", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3da3edc2aa5f4bbbb90\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3da3edc2aa5f4bbbb9050d5f0a81aa30"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
            trace:
            - [{id: *4, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: [*14]
            endings: {B: *3}
            logs: {}
            state:
              clock: {start: 1798830724.1215863, length: 0.13305950164794922}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &53 [&92 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *32
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock aa2765ae4d4c44c4a92\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'aa2765ae4d4c44c4a929eb9c20b2cd3a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance aa2765ae4d4c44c4a92\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'aa2765ae4d4c44c4a929eb9c20b2cd3a', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock aa2765ae4d4c44c4a92\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'aa2765ae4d4c44c4a929eb9c20b2cd3a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6c493baf4c714ddd8c5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6c493baf4c714ddd8c5a140d55d2fd06", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6c493baf4c714ddd8c5\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6c493baf4c714ddd8c5a140d55d2fd06", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6c493baf4c714ddd8c5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6c493baf4c714ddd8c5a140d55d2fd06"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830725.88929, length: 0.24819254875183105}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *17
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *19
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3e576bb17b074ade82f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3e576bb17b074ade82ff59bc650c52b2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3e576bb17b074ade82f\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3e576bb17b074ade82ff59bc650c52b2", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3e576bb17b074ade82f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3e576bb17b074ade82ff59bc650c52b2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0453a5ae5546409daac\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0453a5ae5546409daac22ebb4d8aa708", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0453a5ae5546409daac\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0453a5ae5546409daac22ebb4d8aa708", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0453a5ae5546409daac\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0453a5ae5546409daac22ebb4d8aa708"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *24
            trace: *25
            reached: 0
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830726.189737, length: 0.2286677360534668}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *17
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *19, conditions: &38 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c861f64f4118446aafc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c861f64f4118446aafc9d08db6d72c1d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c861f64f4118446aafc\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c861f64f4118446aafc9d08db6d72c1d', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c861f64f4118446aafc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c861f64f4118446aafc9d08db6d72c1d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a3d0492a04d042f2a03\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3d0492a04d042f2a0314ce135b72711', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a3d0492a04d042f2a03\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a3d0492a04d042f2a0314ce135b72711', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a3d0492a04d042f2a03\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a3d0492a04d042f2a0314ce135b72711'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830721.9646096, length: 0.3617541790008545}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89979}], [{Expiring: 89978}]], [[{Expiring: 89962}], [{Expiring: 89957}]], [[{Expiring: 89950}], [{Expiring: 89942}]], [[{Expiring: 89935}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89992}]], [[{Expiring: 89989}], [{Expiring: 89988}]], &65 [[{Expiring: 89985}], [{Expiring: 89984}]], [[{Expiring: 89982}], [Absent]]]
            has_references: false
          - trial: {plan: &39 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock dc002f0701d0441586b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dc002f0701d0441586bba55c9a03abc5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 020505a369d9463e816\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "020505a369d9463e816407c9fc080162", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9ad44ec1437e43ccbbe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9ad44ec1437e43ccbbea3c23aef53a15", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d54baf8efb9745f2a30\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd54baf8efb9745f2a3024d5dac70894e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 83caebb67a01440fa82\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "83caebb67a01440fa821c3043f53cc06", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cbd2aabc45ac421bb5b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cbd2aabc45ac421bb5b2f0e9fe01ec73', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance dc002f0701d0441586b\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'dc002f0701d0441586bba55c9a03abc5', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dc002f0701d0441586b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dc002f0701d0441586bba55c9a03abc5'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance cbd2aabc45ac421bb5b\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'cbd2aabc45ac421bb5b2f0e9fe01ec73', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cbd2aabc45ac421bb5b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cbd2aabc45ac421bb5b2f0e9fe01ec73'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *27
                - &52 [*40, 2]
                - [*41, 3]
                - [*42, 4]
                - [*43, 5]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*44, 7]
                - *45
                - *46
                - [*47, 6]
                - *48
                - *49
                - *50
                - *51
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830722.3820755, length: 0.42679333686828613}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89932}], [{Expiring: 89927}]]
                  - [[{Expiring: 89922}], [{Expiring: 89920}]]
                  - [[{Expiring: 89903}], [{Expiring: 89897}]]
                  - [[{Expiring: 89891}], [{Expiring: 89884}]]
                  - [[{Expiring: 89878}], [{Expiring: 89871}]]
                  - [[{Expiring: 89863}], [{Expiring: 89851}]]
                  - [[{Expiring: 89843}], [{Expiring: 89833}]]
                  - [[{Expiring: 89828}], [Absent]]
                  - [[Absent], [{Expiring: 89997}]]
                  - [[{Expiring: 89977}], [{Expiring: 89976}]]
                  - [[{Expiring: 89953}], [{Expiring: 89952}]]
                  - &58 [[{Expiring: 89949}], [{Expiring: 89947}]]
                  - [[{Expiring: 89930}], [Absent]]
            has_references: false
          - trial: {plan: *39, conditions: &54 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eb1f5071ee004a20975\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eb1f5071ee004a209757b500e3a88e75', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 20f92307181042c0bd6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "20f92307181042c0bd6d355ffa97862c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &67 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 20f92307181042c0bd6\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "20f92307181042c0bd6d355ffa97862c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &60 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 20f92307181042c0bd6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "20f92307181042c0bd6d355ffa97862c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance eb1f5071ee004a20975\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'eb1f5071ee004a209757b500e3a88e75', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *52
                - [&61 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&62 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&63 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&64 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&69 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: &70 [{slot: A, request: POST /after/timeout/pay, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'expired'}, *14]
                endings: &71 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
                logs: {}
                state:
                  clock: {start: 1798830722.8450239, length: 0.3065953254699707}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *53
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89998}]], [[Absent], [{Expiring: 89993}]], [[{Expiring: 89975}], [{Expiring: 89975}]], [[{Expiring: 89961}], [{Expiring: 89960}]], [[{Expiring: 89959}], [{Expiring: 89958}]], [[{Expiring: 89953}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &55 {order: [A, B], pauses: [*13, *5], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a3c169fa3b734875836\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3c169fa3b7348758364450c8ef5deb1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a3c169fa3b734875836\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a3c169fa3b7348758364450c8ef5deb1', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a3c169fa3b734875836\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a3c169fa3b7348758364450c8ef5deb1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6a46042163c9457d830\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6a46042163c9457d830056327053720f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6a46042163c9457d830\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6a46042163c9457d830056327053720f", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6a46042163c9457d830\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6a46042163c9457d830056327053720f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *56
                - *57
                - [*40, 5]
                - [&82 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&75 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&76 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &83 [&77 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830723.1687305, length: 0.26448631286621094}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89996}], [{Expiring: 89994}]], [[{Expiring: 89984}], [{Expiring: 89984}]], [[{Expiring: 89983}], [{Expiring: 89981}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89982}]], [[{Expiring: 89957}], [{Expiring: 89957}]], *58, [[{Expiring: 89942}], [{Expiring: 89938}]], [[{Expiring: 89934}], [Absent]]]
            has_references: false
          - trial: {plan: &59 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock cbb0f0530f0e43c7ae5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cbb0f0530f0e43c7ae5089fe46d6f6ab', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance cbb0f0530f0e43c7ae5\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'cbb0f0530f0e43c7ae5089fe46d6f6ab', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &84 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5ce8d0c98f5647998a2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5ce8d0c98f5647998a2b378546060b4d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 5ce8d0c98f5647998a2\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "5ce8d0c98f5647998a2b378546060b4d", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5ce8d0c98f5647998a2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5ce8d0c98f5647998a2b378546060b4d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cbb0f0530f0e43c7ae5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cbb0f0530f0e43c7ae5089fe46d6f6ab'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *27
                - *28
                - *56
                - &79 [*40, 4]
                - &80 [*61, 5]
                - &81 [*62, 6]
                - [*63, 7]
                - [*64, 8]
                - [&90 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&91 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830723.474815, length: 0.2574460506439209}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89994}]], &72 [[{Expiring: 89989}], [{Expiring: 89986}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89996}], [{Expiring: 89995}]], *65, [[{Expiring: 89974}], [{Expiring: 89972}]], [[{Expiring: 89960}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a30428db53a3423c94a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a30428db53a3423c94acb7e0924ff4a9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a30428db53a3423c94a\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a30428db53a3423c94acb7e0924ff4a9', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 49c6bac061a84f36803\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "49c6bac061a84f368030763c116b5607", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *67
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 49c6bac061a84f36803\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "49c6bac061a84f368030763c116b5607", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 49c6bac061a84f36803\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "49c6bac061a84f368030763c116b5607"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *27
                - *28
                - *68
                - &74 [*61, 4]
                - [*62, 5]
                - [*63, 6]
                - [*64, 7]
                - &89 [*69, 2]
                reached: 1
                exchanges: *70
                endings: *71
                logs: {}
                state:
                  clock: {start: 1798830723.8006907, length: 0.2604517936706543}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *53
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[Absent], [{Expiring: 89997}]], *72, [[{Expiring: 89981}], [{Expiring: 89976}]], [[{Expiring: 89965}], [{Expiring: 89958}]], [[{Expiring: 89953}], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &73 {order: [A, B], pauses: [*11, *6], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bcd260231ff640d49df\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bcd260231ff640d49dfb82928a6050cb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance bcd260231ff640d49df\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'bcd260231ff640d49dfb82928a6050cb', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 122b7f0478e547e59bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "122b7f0478e547e59bcb45b0ce467367", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *67
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 122b7f0478e547e59bc\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "122b7f0478e547e59bcb45b0ce467367", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 122b7f0478e547e59bc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "122b7f0478e547e59bcb45b0ce467367"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *68
                - *74
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*75, 5]
                - [*76, 6]
                - [*77, 7]
                reached: 2
                exchanges: *70
                endings: *71
                logs: {}
                state:
                  clock: {start: 1798830724.374772, length: 0.213759183883667}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *53
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89993}], [{Expiring: 89991}]], [[Absent], [{Expiring: 89999}]], &97 [[{Expiring: 89990}], [{Expiring: 89989}]], [[{Expiring: 89987}], [{Expiring: 89984}]], [[{Expiring: 89957}], [{Expiring: 89954}]], [[{Expiring: 89943}], [{Expiring: 89940}]], [[{Expiring: 89938}], [Absent]]]
            has_references: false
          - trial: {plan: &78 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c9fc21f8e2df454ebff\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c9fc21f8e2df454ebff986967ce0f1b6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c9fc21f8e2df454ebff\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c9fc21f8e2df454ebff986967ce0f1b6', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 066acdb04d384e54896\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "066acdb04d384e5489649d16cc389c44", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 066acdb04d384e54896\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "066acdb04d384e5489649d16cc389c44", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c9fc21f8e2df454ebff\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c9fc21f8e2df454ebff986967ce0f1b6'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 066acdb04d384e54896\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "066acdb04d384e5489649d16cc389c44"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *56
                - *79
                - *80
                - *81
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*82, 8]
                - [*76, 7]
                - *83
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830724.6848352, length: 0.4347715377807617}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 89989}]], [[{Expiring: 89979}], [{Expiring: 89977}]], [[{Expiring: 89949}], [{Expiring: 89941}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89974}], [{Expiring: 89973}]], [[{Expiring: 89962}], [{Expiring: 89954}]], [[{Expiring: 89938}], [{Expiring: 89931}]], [[{Expiring: 89930}], [{Expiring: 89921}]], [[{Expiring: 89904}], [{Expiring: 89900}]], [[{Expiring: 89895}], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: &94 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c5efb713d6e6446382b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c5efb713d6e6446382b95ab94aad9ec1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c5efb713d6e6446382b\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c5efb713d6e6446382b95ab94aad9ec1', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4c6b256f880a4b8c94f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4c6b256f880a4b8c94fd522a75498e55", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0111ff160c804620b85\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0111ff160c804620b855e8dcdde9631b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c8fb44e952c441f0818\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c8fb44e952c441f0818e2f37f98da5bc', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 08975edbec4e4a06b6e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "08975edbec4e4a06b6ef683940bd8ef6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7be402fcb31f4e19aac\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7be402fcb31f4e19aac3152864c2e65b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c4e00d9b9fc84ba3ab5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4e00d9b9fc84ba3ab58d1cb79628552', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 649fcee5d9cb4833b1c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "649fcee5d9cb4833b1c6ba67769e6073", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 155790e40db148dba05\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "155790e40db148dba054fbf0b2bcec11", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8f61f177f90640558b7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8f61f177f90640558b70f5a85d463a40", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e64d78db198343a7806\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e64d78db198343a7806d91297a2a6b64', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 78b0c9a828804642817\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "78b0c9a8288046428176a3322f4a6d62", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4bc7fad0c169429ba38\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4bc7fad0c169429ba38f5bb5261f0993", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *67
                - &98 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance  90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', [], [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4bc7fad0c169429ba38\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4bc7fad0c169429ba38f5bb5261f0993"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *84
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c5efb713d6e6446382b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c5efb713d6e6446382b95ab94aad9ec1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &99 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Ended: B}, {Answered: 2}, {Answered: 19}, {Answered: 20}, {Ended: A}]
                trace: &100
                - *27
                - *28
                - *68
                - *85
                - *86
                - *87
                - [{id: *88, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [*61, 15]
                - [*62, 16]
                - [*63, 17]
                - [*64, 18]
                - *89
                - [*90, 19]
                - [*91, 20]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830725.236497, length: 0.5595028400421143}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &101 [*92, *93]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89995}], [{Expiring: 89995}]]
                  - [[{Expiring: 89899}], [{Expiring: 89882}]]
                  - [[{Expiring: 89866}], [{Expiring: 89864}]]
                  - [[{Expiring: 89837}], [{Expiring: 89836}]]
                  - [[{Expiring: 89818}], [{Expiring: 89817}]]
                  - [[{Expiring: 89790}], [{Expiring: 89784}]]
                  - [[{Expiring: 89767}], [{Expiring: 89762}]]
                  - [[{Expiring: 89750}], [{Expiring: 89746}]]
                  - [[{Expiring: 89718}], [{Expiring: 89714}]]
                  - [[{Expiring: 89693}], [{Expiring: 89688}]]
                  - [[{Expiring: 89674}], [{Expiring: 89665}]]
                  - [[{Expiring: 89649}], [{Expiring: 89646}]]
                  - [[{Expiring: 89631}], [{Expiring: 89630}]]
                  - [[{Expiring: 89628}], [{Expiring: 89628}]]
                  - [[{Expiring: 89625}], [{Expiring: 89624}]]
                  - [[{Expiring: 89622}], [{Expiring: 89621}]]
                  - [[{Expiring: 89602}], [{Expiring: 89599}]]
                  - [[{Expiring: 89580}], [{Expiring: 89574}]]
                  - [[{Expiring: 89562}], [{Expiring: 89550}]]
                  - [[{Expiring: 89547}], [Absent]]
            has_references: true
          - trial: {plan: *66, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 79b808e228784ca6963\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "79b808e228784ca69633f7eb429a2e4f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 79b808e228784ca6963\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "79b808e228784ca69633f7eb429a2e4f", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4e33f0626b8c4c4b8f3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4e33f0626b8c4c4b8f3da428d002df45", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bb5a3dbade814a2a883\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bb5a3dbade814a2a88378b228aaefcce', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9e2c1742c5e64def8d3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9e2c1742c5e64def8d32cff5fbea3861", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 772e7d8c19464fa88c6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "772e7d8c19464fa88c6d3d5f4dc68b0d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 18d573ae3d6a4b23b40\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "18d573ae3d6a4b23b402a8ee97d94fa9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 79b808e228784ca6963\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "79b808e228784ca69633f7eb429a2e4f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 18d573ae3d6a4b23b40\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "18d573ae3d6a4b23b402a8ee97d94fa9", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 18d573ae3d6a4b23b40\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "18d573ae3d6a4b23b402a8ee97d94fa9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *95
                trace: *96
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830726.6088552, length: 0.5226566791534424}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states:
                  - [[Absent], [{Expiring: 89996}]]
                  - [[{Expiring: 89962}], [{Expiring: 89958}]]
                  - [[{Expiring: 89836}], [{Expiring: 89832}]]
                  - [[{Expiring: 89820}], [{Expiring: 89819}]]
                  - [[{Expiring: 89802}], [{Expiring: 89801}]]
                  - [[{Expiring: 89796}], [{Expiring: 89795}]]
                  - [[{Expiring: 89777}], [{Expiring: 89769}]]
                  - [[{Expiring: 89753}], [{Expiring: 89753}]]
                  - [[{Expiring: 89729}], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89993}], [{Expiring: 89993}]]
                  - [[{Expiring: 89991}], [{Expiring: 89991}]]
                  - *97
                  - [[{Expiring: 89988}], [Absent]]
            has_references: false
          - trial: {plan: *66, conditions: *94, is_replay: true}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0e7d1cd109de49d29f3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0e7d1cd109de49d29f3402afc737b7b0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0e7d1cd109de49d29f3\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0e7d1cd109de49d29f3402afc737b7b0", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3ea0b3aa997b4506a17\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3ea0b3aa997b4506a171101bded5f5be", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 293e7d5d0edb49b4afd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "293e7d5d0edb49b4afd957e66ae2c785", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 36f60e45e9f644a29b4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "36f60e45e9f644a29b4a6362042dfc0d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3017d13be3394358871\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3017d13be339435887102654912a3d06", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c328fb748d674e64a36\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c328fb748d674e64a363249675098e90', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 622aa535254c45e3a0c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "622aa535254c45e3a0cd6165232f371e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a2cb63db50b84e95b80\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a2cb63db50b84e95b80d56e01a359fcb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f466594c597f45868bd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f466594c597f45868bd8f92e96053079', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1e89d4066b574413986\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1e89d4066b5744139867034db89639ef", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d74491f8802249a9a01\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd74491f8802249a9a01762181c21d620', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7594acc61f584615a3e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7594acc61f584615a3e1674bd2187c29", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9ebba14ffa8c4c89ac1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9ebba14ffa8c4c89ac1c1caac1c8afae", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *67
                - *98
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9ebba14ffa8c4c89ac1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9ebba14ffa8c4c89ac1c1caac1c8afae"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *84
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0e7d1cd109de49d29f3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0e7d1cd109de49d29f3402afc737b7b0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *99
                trace: *100
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830727.2440057, length: 0.812631368637085}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *101
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states:
                  - [[Absent], [{Expiring: 89997}]]
                  - [[{Expiring: 89981}], [{Expiring: 89979}]]
                  - [[{Expiring: 89849}], [{Expiring: 89837}]]
                  - [[{Expiring: 89824}], [{Expiring: 89797}]]
                  - [[{Expiring: 89772}], [{Expiring: 89766}]]
                  - [[{Expiring: 89749}], [{Expiring: 89740}]]
                  - [[{Expiring: 89713}], [{Expiring: 89700}]]
                  - [[{Expiring: 89680}], [{Expiring: 89676}]]
                  - [[{Expiring: 89637}], [{Expiring: 89624}]]
                  - [[{Expiring: 89601}], [{Expiring: 89580}]]
                  - [[{Expiring: 89557}], [{Expiring: 89513}]]
                  - [[{Expiring: 89493}], [{Expiring: 89488}]]
                  - [[{Expiring: 89465}], [{Expiring: 89457}]]
                  - [[{Expiring: 89444}], [{Expiring: 89441}]]
                  - [[{Expiring: 89437}], [{Expiring: 89436}]]
                  - [[{Expiring: 89431}], [{Expiring: 89428}]]
                  - [[{Expiring: 89423}], [{Expiring: 89419}]]
                  - [[{Expiring: 89405}], [{Expiring: 89403}]]
                  - [[{Expiring: 89358}], [{Expiring: 89345}]]
                  - [[{Expiring: 89344}], [{Expiring: 89324}]]
                  - [[{Expiring: 89309}], [Absent]]
            has_references: true
        sources:
          "0":
            was_tried: true
            traces: [[*9, &102 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 108, function: null, is_package: false}, {file: wallet.py, line: 108, function: after, is_package: false}]]]
            naming_table: []
          "8":
            was_tried: true
            traces: [[*4, *102]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
