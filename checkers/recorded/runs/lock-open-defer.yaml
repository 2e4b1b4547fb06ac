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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4c621ab62b4c465ab3a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4c621ab62b4c465ab3addf8d1f99a0e8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 4c621ab62b4c465ab3a\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "4c621ab62b4c465ab3addf8d1f99a0e8", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4c621ab62b4c465ab3a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4c621ab62b4c465ab3addf8d1f99a0e8"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3b882d03178c46929a6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3b882d03178c46929a64e9bc75f74be1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3b882d03178c46929a6\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3b882d03178c46929a64e9bc75f74be1", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3b882d03178c46929a6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3b882d03178c46929a64e9bc75f74be1"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: &26 [&15 {slot: A, request: POST /after/timeout/defer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &14 {slot: B, request: POST /after/timeout/defer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798830755.3868897, length: 0.10833048820495605}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &18 [13152, 16952, 17694, 28546, 33183, 33895, 34441, 34737, 35485, 35593, 36105, 36649, 37631, 37691, 38093, 40379, 41031, 41287, 41583, 41833, 42383, 44003]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 17b9146f709f45859d5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "17b9146f709f45859d58cdcab261c9f5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 17b9146f709f45859d5\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "17b9146f709f45859d58cdcab261c9f5", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 17b9146f709f45859d5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "17b9146f709f45859d58cdcab261c9f5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 58da4bd9698e44b8965\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "58da4bd9698e44b8965751c2bf014004", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 58da4bd9698e44b8965\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "58da4bd9698e44b8965751c2bf014004", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 58da4bd9698e44b8965\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "58da4bd9698e44b8965751c2bf014004"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798830755.5050952, length: 0.13303804397583008}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 58eb54cf93a54ff9a85\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "58eb54cf93a54ff9a852a060f2e7cb2c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 58eb54cf93a54ff9a85\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "58eb54cf93a54ff9a852a060f2e7cb2c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 58eb54cf93a54ff9a85\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "58eb54cf93a54ff9a852a060f2e7cb2c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a9f6636e7e74ce6983\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a9f6636e7e74ce69832c0180de919e9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 1a9f6636e7e74ce6983\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "1a9f6636e7e74ce69832c0180de919e9", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1a9f6636e7e74ce6983\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1a9f6636e7e74ce69832c0180de919e9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830755.6498303, length: 0.10429739952087402}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4170fb58520c421784b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4170fb58520c421784b50b79d3dab52f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 4170fb58520c421784b\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "4170fb58520c421784b50b79d3dab52f", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9cdeee2f7fef407593b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9cdeee2f7fef407593b260bd9dfed56c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a73f72d8c7040f2a41\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a73f72d8c7040f2a412a45302445f4c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7afeed5b864d444f9ce\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7afeed5b864d444f9ce894201df5002b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock aa558ca724fe452fbce\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'aa558ca724fe452fbce63db0ca635b18', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0827c70830b742fd96b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0827c70830b742fd96bb37f2f31f344f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4170fb58520c421784b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4170fb58520c421784b50b79d3dab52f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0827c70830b742fd96b\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0827c70830b742fd96bb37f2f31f344f", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0827c70830b742fd96b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0827c70830b742fd96bb37f2f31f344f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *27
            - *28
            - &61 [&34 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &78 [&35 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &79 [&36 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &80 [&37 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&38 {id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &39 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &40 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&41 {id: &81 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &42 [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &44 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &45 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830755.809458, length: 0.11162233352661133}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a97ebcc515664d4fbd1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a97ebcc515664d4fbd1e2ebe5af23469', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a97ebcc515664d4fbd1\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a97ebcc515664d4fbd1e2ebe5af23469', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a97ebcc515664d4fbd1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a97ebcc515664d4fbd1e2ebe5af23469'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798830757.5490282, length: 0.0742487907409668}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &47 [&85 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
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
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eac29ccaf8954a44ab8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eac29ccaf8954a44ab8319c525c21e7d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance eac29ccaf8954a44ab8\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'eac29ccaf8954a44ab8319c525c21e7d', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock eac29ccaf8954a44ab8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'eac29ccaf8954a44ab8319c525c21e7d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 60251b5f2e454ed2ba3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "60251b5f2e454ed2ba34e212f45f49c2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 60251b5f2e454ed2ba3\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "60251b5f2e454ed2ba34e212f45f49c2", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 60251b5f2e454ed2ba3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "60251b5f2e454ed2ba34e212f45f49c2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830755.9473562, length: 0.2025470733642578}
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
                  states: [[[Absent], [{Expiring: 89997}]], &52 [[{Expiring: 89987}], [{Expiring: 89986}]], [[{Expiring: 89985}], [{Expiring: 89984}]], [[{Expiring: 89983}], [{Expiring: 89982}]], [[{Expiring: 89980}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89989}], [{Expiring: 89980}]], &70 [[{Expiring: 89975}], [{Expiring: 89974}]], [[{Expiring: 89968}], [Absent]]]
            has_references: false
          - trial: {plan: &33 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *32, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 86f96f8861d942a5ace\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "86f96f8861d942a5acea512de0708a81", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6f43fcfd04c242d68f3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6f43fcfd04c242d68f38cd4aef4e9bcd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8a9c1ef1e30e4c20afd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8a9c1ef1e30e4c20afd4744b5f425747", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e3b4aa54f7b54bf48aa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e3b4aa54f7b54bf48aaab47bcb46d3c3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 48b99439e3f34d07814\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "48b99439e3f34d07814fa194f2395eec", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 56e68d498d25417784d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "56e68d498d25417784d183293f602510", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 86f96f8861d942a5ace\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "86f96f8861d942a5acea512de0708a81", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 86f96f8861d942a5ace\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "86f96f8861d942a5acea512de0708a81"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 56e68d498d25417784d\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "56e68d498d25417784d183293f602510", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 56e68d498d25417784d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "56e68d498d25417784d183293f602510"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798830756.1826534, length: 0.2645680904388428}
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
                  - [[Absent], [{Expiring: 89998}]]
                  - [[{Expiring: 89953}], [{Expiring: 89950}]]
                  - [[{Expiring: 89945}], [{Expiring: 89941}]]
                  - [[{Expiring: 89933}], [{Expiring: 89932}]]
                  - [[{Expiring: 89929}], [{Expiring: 89913}]]
                  - [[{Expiring: 89908}], [{Expiring: 89907}]]
                  - [[{Expiring: 89904}], [{Expiring: 89899}]]
                  - [[{Expiring: 89896}], [{Expiring: 89888}]]
                  - [[{Expiring: 89879}], [Absent]]
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89995}], [{Expiring: 89993}]]
                  - [[{Expiring: 89986}], [{Expiring: 89981}]]
                  - [[{Expiring: 89978}], [{Expiring: 89974}]]
                  - [[{Expiring: 89972}], [Absent]]
            has_references: false
          - trial: {plan: *33, conditions: &48 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a88c3edba8664557af3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a88c3edba8664557af3f773bfe6d553c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2fe3ddf9020449548b8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2fe3ddf9020449548b8c1f2771b279b5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &60 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2fe3ddf9020449548b8\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2fe3ddf9020449548b8c1f2771b279b5", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2fe3ddf9020449548b8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2fe3ddf9020449548b8c1f2771b279b5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a88c3edba8664557af3\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a88c3edba8664557af3f773bfe6d553c', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *46
                - [&55 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&56 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&57 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&58 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&62 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: &63 [{slot: A, request: POST /after/timeout/defer, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'expired'}, *14]
                endings: &64 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
                logs: {}
                state:
                  clock: {start: 1798830756.472485, length: 0.21665549278259277}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89991}], [{Expiring: 89990}]], [[{Expiring: 89985}], [{Expiring: 89981}]], [[{Expiring: 89972}], [{Expiring: 89971}]], [[{Expiring: 89965}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*13, *5], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 216985e7e565490ab94\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "216985e7e565490ab9490d4c4d004b5f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 216985e7e565490ab94\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "216985e7e565490ab9490d4c4d004b5f", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 216985e7e565490ab94\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "216985e7e565490ab9490d4c4d004b5f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9a94bac4cf3a4664a9d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9a94bac4cf3a4664a9df8b9bcb12ddc6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9a94bac4cf3a4664a9d\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9a94bac4cf3a4664a9df8b9bcb12ddc6", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9a94bac4cf3a4664a9d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9a94bac4cf3a4664a9df8b9bcb12ddc6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *50
                - *51
                - [*34, 5]
                - [&75 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&67 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&68 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &76 [&69 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830756.7157395, length: 0.22405076026916504}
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
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89996}], [{Expiring: 89994}]], *52, [[{Expiring: 89982}], [{Expiring: 89972}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89994}], [{Expiring: 89994}]], [[{Expiring: 89978}], [{Expiring: 89972}]], [[{Expiring: 89966}], [{Expiring: 89957}]], [[{Expiring: 89950}], [{Expiring: 89949}]], [[{Expiring: 89941}], [Absent]]]
            has_references: false
          - trial: {plan: &53 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock dd7fd37795ad4bb6a08\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dd7fd37795ad4bb6a088bd8880994f42', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance dd7fd37795ad4bb6a08\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'dd7fd37795ad4bb6a088bd8880994f42', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &77 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 06d1534b001445cd9ef\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "06d1534b001445cd9ef62c8223334ab5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 06d1534b001445cd9ef\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "06d1534b001445cd9ef62c8223334ab5", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 06d1534b001445cd9ef\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "06d1534b001445cd9ef62c8223334ab5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dd7fd37795ad4bb6a08\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dd7fd37795ad4bb6a088bd8880994f42'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *27
                - *28
                - *50
                - &72 [*34, 4]
                - &73 [*55, 5]
                - &74 [*56, 6]
                - [*57, 7]
                - [*58, 8]
                - [&83 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&84 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830756.9889193, length: 0.22667264938354492}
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
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89992}], [{Expiring: 89985}]], [[{Expiring: 89980}], [{Expiring: 89976}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89998}], [{Expiring: 89997}]], [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89988}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 780b3d2649294d409e6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "780b3d2649294d409e61fcc2c699c64b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 780b3d2649294d409e6\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "780b3d2649294d409e61fcc2c699c64b", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9c10352e9631482b9b5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9c10352e9631482b9b5d01e8022702a0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9c10352e9631482b9b5\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9c10352e9631482b9b5d01e8022702a0", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9c10352e9631482b9b5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9c10352e9631482b9b5d01e8022702a0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *27
                - *28
                - *61
                - &66 [*55, 4]
                - [*56, 5]
                - [*57, 6]
                - [*58, 7]
                - &82 [*62, 2]
                reached: 1
                exchanges: *63
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798830757.261226, length: 0.2478630542755127}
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
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89989}], [{Expiring: 89988}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89986}], [{Expiring: 89983}]], [[{Expiring: 89981}], [{Expiring: 89979}]], [[{Expiring: 89977}], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &65 {order: [A, B], pauses: [*11, *6], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 229aa98dfacb4388a6e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "229aa98dfacb4388a6eabe345a89e49b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 229aa98dfacb4388a6e\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "229aa98dfacb4388a6eabe345a89e49b", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8a28ebce084d4e9f914\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8a28ebce084d4e9f914f939013b1a67e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 8a28ebce084d4e9f914\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "8a28ebce084d4e9f914f939013b1a67e", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8a28ebce084d4e9f914\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8a28ebce084d4e9f914f939013b1a67e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *61
                - *66
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*67, 5]
                - [*68, 6]
                - [*69, 7]
                reached: 2
                exchanges: *63
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798830757.6717463, length: 0.16332292556762695}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89990}], [{Expiring: 89990}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89995}]], [[{Expiring: 89994}], [{Expiring: 89993}]], [[{Expiring: 89982}], [{Expiring: 89980}]], *70, [[{Expiring: 89970}], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 591591e571b24d8faa1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "591591e571b24d8faa121635db23f0e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 591591e571b24d8faa1\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "591591e571b24d8faa121635db23f0e5", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a685fa703024b088bb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a685fa703024b088bb0504ef23bc972", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 1a685fa703024b088bb\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "1a685fa703024b088bb0504ef23bc972", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 591591e571b24d8faa1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "591591e571b24d8faa121635db23f0e5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1a685fa703024b088bb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1a685fa703024b088bb0504ef23bc972"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - [*68, 7]
                - *76
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830757.8698263, length: 0.25026369094848633}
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
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89995}], [{Expiring: 89994}]], [[{Expiring: 89986}], [{Expiring: 89976}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89987}]], [[{Expiring: 89982}], [{Expiring: 89981}]], [[{Expiring: 89978}], [{Expiring: 89965}]], [[{Expiring: 89962}], [{Expiring: 89961}]], [[{Expiring: 89944}], [{Expiring: 89936}]], [[{Expiring: 89927}], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: &86 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock fcb3df3d71ba4fe28a1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fcb3df3d71ba4fe28a13fff5cbd1f393', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance fcb3df3d71ba4fe28a1\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'fcb3df3d71ba4fe28a13fff5cbd1f393', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f9b15513486344509c0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f9b15513486344509c088625c6c460a1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 37d18b1b04a34f3da90\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "37d18b1b04a34f3da90ed78f3feea1d7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2badf7f61a484ed4852\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2badf7f61a484ed4852096553d45abac", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b5e2348e7a86491fa16\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b5e2348e7a86491fa16b686e0c4d1644', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 42cb325e6f944b1f80f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "42cb325e6f944b1f80f66b58f11997f3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9ea5c9f434b24a9b87b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9ea5c9f434b24a9b87b5d297746db70f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 851567a04be04af6955\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "851567a04be04af6955766813e9c352d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4505092e00c2429c871\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4505092e00c2429c8718af1e2643cb9f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ab0fde23759144cfbc8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ab0fde23759144cfbc88ff6cd483714b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7f4fe1d56f0d4ab287a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7f4fe1d56f0d4ab287a6de34c504dac3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cc949749447d4afa8bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cc949749447d4afa8bc9367f2a31dcbc', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 01adcc24f38b4846ae2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "01adcc24f38b4846ae240cfb5d561c1d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: RPUSH log deferred, arguments: [!bytes 'log', !bytes 'deferred'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *77
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fcb3df3d71ba4fe28a1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fcb3df3d71ba4fe28a13fff5cbd1f393'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 2}, {Answered: 16}, {Answered: 17}, {Ended: A}]
                trace:
                - *27
                - *28
                - *61
                - *78
                - *79
                - *80
                - [{id: *81, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [*57, 15]
                - *82
                - [*83, 16]
                - [*84, 17]
                reached: 1
                exchanges: [*15, {slot: B, request: POST /after/timeout/defer, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'deferred'}]
                endings: {A: *3, B: {has_succeeded: true, exit: {Code: 0}, stdout: deferred, stderr: ""}}
                logs: {}
                state:
                  clock: {start: 1798830758.3209534, length: 0.5966842174530029}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*85, {key: [0, !bytes 'log'], old: null, new: [deferred, paid], has_ttl: false}]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states:
                  - [[Absent], [{Expiring: 89992}]]
                  - [[{Expiring: 89965}], [{Expiring: 89963}]]
                  - [[{Expiring: 89906}], [{Expiring: 89903}]]
                  - [[{Expiring: 89890}], [{Expiring: 89884}]]
                  - [[{Expiring: 89865}], [{Expiring: 89849}]]
                  - [[{Expiring: 89819}], [{Expiring: 89813}]]
                  - [[{Expiring: 89785}], [{Expiring: 89782}]]
                  - [[{Expiring: 89767}], [{Expiring: 89759}]]
                  - [[{Expiring: 89745}], [{Expiring: 89737}]]
                  - [[{Expiring: 89720}], [{Expiring: 89709}]]
                  - [[{Expiring: 89686}], [{Expiring: 89681}]]
                  - [[{Expiring: 89659}], [{Expiring: 89650}]]
                  - [[{Expiring: 89631}], [{Expiring: 89621}]]
                  - [[{Expiring: 89603}], [{Expiring: 89597}]]
                  - [[{Expiring: 89589}], [{Expiring: 89583}]]
                  - [[{Expiring: 89569}], [{Expiring: 89556}]]
                  - [[{Expiring: 89551}], [{Expiring: 89538}]]
                  - [[{Expiring: 89537}], [Absent]]
            has_references: false
          - trial: {plan: *59, conditions: &87 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ce47005336c847138bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ce47005336c847138bcbfa3fafed4957', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ce47005336c847138bc\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ce47005336c847138bcbfa3fafed4957', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 787f8924db614ad5825\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "787f8924db614ad5825dc684bd52924d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ce47005336c847138bc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ce47005336c847138bcbfa3fafed4957'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &88 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &89
                - *27
                - *28
                - *61
                - *82
                - [*83, 4]
                - [*84, 5]
                reached: 1
                exchanges: &90 [*15, {slot: B, request: POST /after/timeout/defer, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: &91 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
                logs: {}
                state:
                  clock: {start: 1798830758.9817746, length: 0.199141263961792}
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
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89991}], [{Expiring: 89991}]], [[{Expiring: 89923}], [{Expiring: 89923}]], [[{Expiring: 89914}], [{Expiring: 89911}]], [[{Expiring: 89905}], [{Expiring: 89899}]], [[{Expiring: 89895}], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: &92 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c4d7571287fd4af6a3a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4d7571287fd4af6a3ae38b1509bbcf8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c4d7571287fd4af6a3a\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c4d7571287fd4af6a3ae38b1509bbcf8', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c7a2798dcbb14cbd917\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c7a2798dcbb14cbd91728b168cc54d38', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c4d7571287fd4af6a3a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c4d7571287fd4af6a3ae38b1509bbcf8'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *88
                trace: *89
                reached: 1
                exchanges: *90
                endings: *91
                logs: {}
                state:
                  clock: {start: 1798830759.2400618, length: 0.3305239677429199}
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
                  conditions: *92
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89988}], [{Expiring: 89982}]], [[{Expiring: 89843}], [{Expiring: 89837}]], [[{Expiring: 89811}], [{Expiring: 89809}]], [[{Expiring: 89797}], [{Expiring: 89795}]], [[{Expiring: 89788}], [Absent]]]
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
