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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 89e0c8a4264a44389a8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "89e0c8a4264a44389a87cfa1547bb989", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 89e0c8a4264a44389a8\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "89e0c8a4264a44389a87cfa1547bb989", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 89e0c8a4264a44389a8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "89e0c8a4264a44389a87cfa1547bb989"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e87f82d5f8884c878d1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e87f82d5f8884c878d10cd758d156448', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance e87f82d5f8884c878d1\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'e87f82d5f8884c878d10cd758d156448', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e87f82d5f8884c878d1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e87f82d5f8884c878d10cd758d156448'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &25
        - &27 [{id: &9 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &10 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &11 {actor: A, label: 2288106820, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [{id: &12 {actor: A, label: 1861290266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &13 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &4 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &6 {actor: B, label: 2288106820, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &7 {actor: B, label: 1861290266, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &8 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &26 [&15 {slot: A, request: POST /after/timeout/stop, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &14 {slot: B, request: POST /after/timeout/stop, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798830720.4930043, length: 0.23116350173950195}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &18 [14328, 14921, 17149, 29334, 33311, 34925, 36019, 36257, 37049, 37269, 37363, 40133, 41399, 41589, 42547, 42915, 43067, 43239, 44033, 44513, 45533, 45537]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 365dab52620148af8e0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "365dab52620148af8e07a7db5d604226", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 365dab52620148af8e0\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "365dab52620148af8e07a7db5d604226", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 365dab52620148af8e0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "365dab52620148af8e07a7db5d604226"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f9bf79686226440ca15\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f9bf79686226440ca15b98f398a65ca7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance f9bf79686226440ca15\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'f9bf79686226440ca15b98f398a65ca7', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f9bf79686226440ca15\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f9bf79686226440ca15b98f398a65ca7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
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
        exchanges: [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830720.7969956, length: 0.32671380043029785}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2916e2931bab412a97a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2916e2931bab412a97aee33d287c217c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2916e2931bab412a97a\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2916e2931bab412a97aee33d287c217c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2916e2931bab412a97a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2916e2931bab412a97aee33d287c217c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9421c804d710420d9b8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9421c804d710420d9b8e7001b4e469f9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9421c804d710420d9b8\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9421c804d710420d9b8e7001b4e469f9", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9421c804d710420d9b8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9421c804d710420d9b8e7001b4e469f9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830721.146033, length: 0.28605151176452637}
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
            plan: &59 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1d97803d48644ce7aa4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1d97803d48644ce7aa4e50123ed60623", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 1d97803d48644ce7aa4\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "1d97803d48644ce7aa4e50123ed60623", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 650d0184937345378f1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "650d0184937345378f11c722cfc09c05", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 322b279a5f3541f3b1f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "322b279a5f3541f3b1f4dd3c2ec83cbd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 64892c3827a84b6fb1f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "64892c3827a84b6fb1fa6612db2aa749", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2248f535de884eedab8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2248f535de884eedab878a846d29422f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 580ae3c1ab334968aa5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "580ae3c1ab334968aa50580e5397d3f9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1d97803d48644ce7aa4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1d97803d48644ce7aa4e50123ed60623"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 580ae3c1ab334968aa5\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "580ae3c1ab334968aa50580e5397d3f9", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 580ae3c1ab334968aa5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "580ae3c1ab334968aa50580e5397d3f9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *27
            - *28
            - &61 [&34 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &77 [&35 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &78 [&36 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &79 [&37 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&38 {id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &39 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &40 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&41 {id: &80 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &42 [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &44 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &45 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830721.5256546, length: 0.2758181095123291}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 10f9862df3f34fb49a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "10f9862df3f34fb49a5371ec59fb754e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 10f9862df3f34fb49a5\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "10f9862df3f34fb49a5371ec59fb754e", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 10f9862df3f34fb49a5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "10f9862df3f34fb49a5371ec59fb754e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798830723.9647195, length: 0.0835728645324707}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &47 [{key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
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
          - trial: {plan: *19, conditions: &32 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 83297baa2a4c4539bfd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "83297baa2a4c4539bfda30682ce9ba3f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 83297baa2a4c4539bfd\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "83297baa2a4c4539bfda30682ce9ba3f", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 83297baa2a4c4539bfd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "83297baa2a4c4539bfda30682ce9ba3f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 451bd5e00a8a4c79a59\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "451bd5e00a8a4c79a5904f1ab1324a34", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 451bd5e00a8a4c79a59\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "451bd5e00a8a4c79a5904f1ab1324a34", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 451bd5e00a8a4c79a59\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "451bd5e00a8a4c79a5904f1ab1324a34"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830721.8571963, length: 0.365969181060791}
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
                  conditions: *32
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89984}], [{Expiring: 89984}]], [[{Expiring: 89981}], [{Expiring: 89978}]], [[{Expiring: 89969}], [{Expiring: 89964}]], [[{Expiring: 89959}], [Absent]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89988}], [{Expiring: 89982}]], [[{Expiring: 89973}], [{Expiring: 89961}]], [[{Expiring: 89941}], [{Expiring: 89937}]], [[{Expiring: 89924}], [Absent]]]
            has_references: false
          - trial: {plan: &33 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *32, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d4ce2d97b98242deb77\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd4ce2d97b98242deb772d0eef7e57f95', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 263957585b764b2c92e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "263957585b764b2c92e3f6a0ecab1e68", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 85d7bd98b4fb4de0ae9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "85d7bd98b4fb4de0ae901fae822a6a50", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ec58169be4dd405f9c9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ec58169be4dd405f9c954cadc916b3b7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f931fcd4a00c4463a47\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f931fcd4a00c4463a4747d3a5bb24ccd', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bfaaf0061af344af822\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bfaaf0061af344af822f04c36cf86677', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance d4ce2d97b98242deb77\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'd4ce2d97b98242deb772d0eef7e57f95', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d4ce2d97b98242deb77\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd4ce2d97b98242deb772d0eef7e57f95'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance bfaaf0061af344af822\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'bfaaf0061af344af822f04c36cf86677', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock bfaaf0061af344af822\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'bfaaf0061af344af822f04c36cf86677'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *27
                - &46 [*34, 2]
                - [*35, 3]
                - [*36, 4]
                - [*37, 5]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*38, 7]
                - *39
                - *40
                - [*41, 6]
                - *42
                - *43
                - *44
                - *45
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830722.266542, length: 0.3676631450653076}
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
                  conditions: *32
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89906}], [{Expiring: 89903}]]
                  - [[{Expiring: 89896}], [{Expiring: 89893}]]
                  - [[{Expiring: 89886}], [{Expiring: 89880}]]
                  - [[{Expiring: 89876}], [{Expiring: 89870}]]
                  - [[{Expiring: 89852}], [{Expiring: 89849}]]
                  - [[{Expiring: 89844}], [{Expiring: 89834}]]
                  - [[{Expiring: 89829}], [{Expiring: 89826}]]
                  - [[{Expiring: 89819}], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89994}], [{Expiring: 89992}]]
                  - [[{Expiring: 89973}], [{Expiring: 89969}]]
                  - [[{Expiring: 89961}], [{Expiring: 89955}]]
                  - [[{Expiring: 89948}], [Absent]]
            has_references: false
          - trial: {plan: *33, conditions: &48 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b348b30988ca4f1ea32\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b348b30988ca4f1ea32a02a2cbf641d1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f4ffcb4c1f6c4ddb8f4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f4ffcb4c1f6c4ddb8f478edb21c52887', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &60 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance f4ffcb4c1f6c4ddb8f4\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'f4ffcb4c1f6c4ddb8f478edb21c52887', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f4ffcb4c1f6c4ddb8f4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f4ffcb4c1f6c4ddb8f478edb21c52887'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance b348b30988ca4f1ea32\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'b348b30988ca4f1ea32a02a2cbf641d1', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *46
                - [&54 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&55 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&56 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&57 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&62 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: &63 [{slot: A, request: POST /after/timeout/stop, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'expired'}, *14]
                endings: &64 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
                logs: {}
                state:
                  clock: {start: 1798830722.6953003, length: 0.36733317375183105}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89990}]], [[Absent], [{Expiring: 89992}]], [[{Expiring: 89989}], [{Expiring: 89981}]], [[{Expiring: 89974}], [{Expiring: 89963}]], [[{Expiring: 89957}], [{Expiring: 89929}]], [[{Expiring: 89914}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*13, *5], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9475c7896635488096d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9475c7896635488096da2d94be499cc2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9475c7896635488096d\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9475c7896635488096da2d94be499cc2", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9475c7896635488096d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9475c7896635488096da2d94be499cc2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e8df2dcd96814c8892b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e8df2dcd96814c8892b3b92751080191', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance e8df2dcd96814c8892b\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'e8df2dcd96814c8892b3b92751080191', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e8df2dcd96814c8892b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e8df2dcd96814c8892b3b92751080191'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *50
                - *51
                - [*34, 5]
                - [&75 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&68 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&69 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &76 [&70 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830723.084691, length: 0.2889678478240967}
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
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89978}], [{Expiring: 89975}]], [[{Expiring: 89959}], [{Expiring: 89954}]], [[{Expiring: 89948}], [{Expiring: 89945}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89967}]], [[{Expiring: 89949}], [{Expiring: 89947}]], [[{Expiring: 89939}], [{Expiring: 89934}]], [[{Expiring: 89926}], [{Expiring: 89925}]], [[{Expiring: 89917}], [Absent]]]
            has_references: false
          - trial: {plan: &52 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9536f649ab1c462bb4f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9536f649ab1c462bb4fdb0a6b4a2ae32", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9536f649ab1c462bb4f\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9536f649ab1c462bb4fdb0a6b4a2ae32", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3c6b30700afd4a4db8c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3c6b30700afd4a4db8ccf9fb5fde69f4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3c6b30700afd4a4db8c\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3c6b30700afd4a4db8ccf9fb5fde69f4", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3c6b30700afd4a4db8c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3c6b30700afd4a4db8ccf9fb5fde69f4"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9536f649ab1c462bb4f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9536f649ab1c462bb4fdb0a6b4a2ae32"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *27
                - *28
                - *50
                - &72 [*34, 4]
                - &73 [*54, 5]
                - &74 [*55, 6]
                - [*56, 7]
                - [*57, 8]
                - [&82 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&83 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830723.4158342, length: 0.16906166076660156}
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
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89998}], [{Expiring: 89994}]], &58 [[{Expiring: 89990}], [{Expiring: 89989}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89997}]], &65 [[{Expiring: 89994}], [{Expiring: 89993}]], *58, [[{Expiring: 89987}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3f0630ca870e450ba17\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3f0630ca870e450ba17259203ff05306", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3f0630ca870e450ba17\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3f0630ca870e450ba17259203ff05306", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0f8c4132a2a549f594b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0f8c4132a2a549f594b0fff521f54bb8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0f8c4132a2a549f594b\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0f8c4132a2a549f594b0fff521f54bb8", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0f8c4132a2a549f594b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0f8c4132a2a549f594b0fff521f54bb8"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *27
                - *28
                - *61
                - &67 [*54, 4]
                - [*55, 5]
                - [*56, 6]
                - [*57, 7]
                - &81 [*62, 2]
                reached: 1
                exchanges: *63
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798830723.6302066, length: 0.2596564292907715}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89991}]], [[{Expiring: 89981}], [{Expiring: 89975}]], [[Absent], [{Expiring: 89996}]], *65, [[{Expiring: 89990}], [{Expiring: 89985}]], [[{Expiring: 89980}], [{Expiring: 89974}]], [[{Expiring: 89972}], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &66 {order: [A, B], pauses: [*11, *6], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 525939937bc1449fa50\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "525939937bc1449fa508a306e03a445a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 525939937bc1449fa50\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "525939937bc1449fa508a306e03a445a", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 20c25d41c60d4ddeb93\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "20c25d41c60d4ddeb9375768e4a53956", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 20c25d41c60d4ddeb93\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "20c25d41c60d4ddeb9375768e4a53956", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 20c25d41c60d4ddeb93\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "20c25d41c60d4ddeb9375768e4a53956"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *61
                - *67
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*68, 5]
                - [*69, 6]
                - [*70, 7]
                reached: 2
                exchanges: *63
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798830724.0885239, length: 0.21485042572021484}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89996}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89990}], [{Expiring: 89990}]], [[{Expiring: 89986}], [{Expiring: 89982}]], [[{Expiring: 89962}], [{Expiring: 89961}]], [[{Expiring: 89960}], [{Expiring: 89959}]], [[{Expiring: 89956}], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3ad098d2b6604169af0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3ad098d2b6604169af0e20c18cfe6906", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3ad098d2b6604169af0\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3ad098d2b6604169af0e20c18cfe6906", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 664a92a75f35403b9b4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "664a92a75f35403b9b487f263398886f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 664a92a75f35403b9b4\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "664a92a75f35403b9b487f263398886f", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3ad098d2b6604169af0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3ad098d2b6604169af0e20c18cfe6906"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 664a92a75f35403b9b4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "664a92a75f35403b9b487f263398886f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *50
                - *72
                - *73
                - *74
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*75, 8]
                - [*69, 7]
                - *76
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830724.376509, length: 0.29207420349121094}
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
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89995}], [{Expiring: 89990}]], [[{Expiring: 89984}], [{Expiring: 89976}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89989}], [{Expiring: 89982}]], [[{Expiring: 89978}], [{Expiring: 89970}]], [[{Expiring: 89966}], [{Expiring: 89951}]], [[{Expiring: 89948}], [{Expiring: 89931}]], [[{Expiring: 89921}], [{Expiring: 89919}]], [[{Expiring: 89908}], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: &84 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d01b3f75810541348ed\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd01b3f75810541348edfc8cb85261260', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance d01b3f75810541348ed\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'd01b3f75810541348edfc8cb85261260', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 30d4bf396d8f4da4bdd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "30d4bf396d8f4da4bdd81438fd17920e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1d6449670745432f8d7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1d6449670745432f8d7469db1ec46084", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2224f2d0bce4430fb14\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2224f2d0bce4430fb142964dd31a953c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 09630fb098b04db1b7b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "09630fb098b04db1b7b403606fc5b8c7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 35c2930e2af843feb98\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "35c2930e2af843feb989931db1faa762", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c4be71b662a7458fa41\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4be71b662a7458fa4181dcce8516f77', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 90e1c86e336448f4ae7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "90e1c86e336448f4ae73288f7b31758e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5d41c9b03fb74853b90\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5d41c9b03fb74853b901fa15329dbe3c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 373d4bc8daa3443596b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "373d4bc8daa3443596b39dbf6195adcd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f3136fd845ba4cea978\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f3136fd845ba4cea9789d4b1a60e1a36', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fce5124014f042dfa1f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fce5124014f042dfa1faf542a71de955', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d6e66619ee374904876\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd6e66619ee3749048761353ad8926ad4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d01b3f75810541348ed\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd01b3f75810541348edfc8cb85261260'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 2}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *27
                - *28
                - *61
                - *77
                - *78
                - *79
                - [{id: *80, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - *81
                - [*82, 15]
                - [*83, 16]
                reached: 1
                exchanges: &85 [*15, {slot: B, request: POST /after/timeout/stop, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: &86 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
                logs: {}
                state:
                  clock: {start: 1798830724.8285253, length: 0.5839836597442627}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *84
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89989}], [{Expiring: 89986}]]
                  - [[{Expiring: 89872}], [{Expiring: 89871}]]
                  - [[{Expiring: 89855}], [{Expiring: 89852}]]
                  - [[{Expiring: 89840}], [{Expiring: 89839}]]
                  - [[{Expiring: 89822}], [{Expiring: 89818}]]
                  - [[{Expiring: 89792}], [{Expiring: 89791}]]
                  - [[{Expiring: 89777}], [{Expiring: 89762}]]
                  - [[{Expiring: 89744}], [{Expiring: 89736}]]
                  - [[{Expiring: 89716}], [{Expiring: 89704}]]
                  - [[{Expiring: 89692}], [{Expiring: 89690}]]
                  - [[{Expiring: 89671}], [{Expiring: 89669}]]
                  - [[{Expiring: 89639}], [{Expiring: 89634}]]
                  - [[{Expiring: 89620}], [{Expiring: 89619}]]
                  - [[{Expiring: 89581}], [{Expiring: 89563}]]
                  - [[{Expiring: 89560}], [{Expiring: 89546}]]
                  - [[{Expiring: 89541}], [Absent]]
            has_references: false
          - trial: {plan: *59, conditions: &87 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0d3e789f05cb48de90f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0d3e789f05cb48de90ff2c14177e2a55", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0d3e789f05cb48de90f\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0d3e789f05cb48de90ff2c14177e2a55", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 65cbbdf942c646d7935\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "65cbbdf942c646d793577fad3f72b204", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0d3e789f05cb48de90f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0d3e789f05cb48de90ff2c14177e2a55"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &88 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &89
                - *27
                - *28
                - *61
                - *81
                - [*82, 4]
                - [*83, 5]
                reached: 1
                exchanges: *85
                endings: *86
                logs: {}
                state:
                  clock: {start: 1798830725.4604967, length: 0.27306246757507324}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89984}], [{Expiring: 89972}]], [[{Expiring: 89873}], [{Expiring: 89873}]], [[{Expiring: 89858}], [{Expiring: 89857}]], [[{Expiring: 89847}], [{Expiring: 89847}]], [[{Expiring: 89843}], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: &90 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock dc5595f6cf4e48839e1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dc5595f6cf4e48839e188745fc9bd696', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance dc5595f6cf4e48839e1\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'dc5595f6cf4e48839e188745fc9bd696', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 30fb750f41e94cb084e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "30fb750f41e94cb084ee10c86dffb15b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dc5595f6cf4e48839e1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dc5595f6cf4e48839e188745fc9bd696'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *88
                trace: *89
                reached: 1
                exchanges: *85
                endings: *86
                logs: {}
                state:
                  clock: {start: 1798830725.8009665, length: 0.3126678466796875}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *47
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *90
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89978}], [{Expiring: 89965}]], [[{Expiring: 89885}], [{Expiring: 89878}]], [[{Expiring: 89866}], [{Expiring: 89842}]], [[{Expiring: 89837}], [{Expiring: 89834}]], [[{Expiring: 89816}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*9, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 108, function: null, is_package: false}, {file: wallet.py, line: 108, function: after, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
