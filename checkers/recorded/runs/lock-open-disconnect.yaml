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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 830642ad47574ab4897\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "830642ad47574ab48971596ee39684f8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 830642ad47574ab4897\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "830642ad47574ab48971596ee39684f8", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 830642ad47574ab4897\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "830642ad47574ab48971596ee39684f8"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 40153b47eec8418688f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "40153b47eec8418688fe5918634d8389", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 40153b47eec8418688f\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "40153b47eec8418688fe5918634d8389", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 40153b47eec8418688f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "40153b47eec8418688fe5918634d8389"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: &26 [&15 {slot: A, request: POST /after/disconnect/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &14 {slot: B, request: POST /after/disconnect/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798830719.7345302, length: 0.07505178451538086}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, &102 {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &18 [14846, 14932, 19404, 23417, 32871, 33615, 35835, 36161, 36623, 37545, 38105, 38429, 38637, 38837, 38923, 39355, 39869, 40101, 42993, 44295, 45225, 45673]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 65e2b1d8ec83493d9fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "65e2b1d8ec83493d9feab63e7af4c69e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 65e2b1d8ec83493d9fe\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "65e2b1d8ec83493d9feab63e7af4c69e", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 65e2b1d8ec83493d9fe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "65e2b1d8ec83493d9feab63e7af4c69e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4f1877d90aa542f7b3a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4f1877d90aa542f7b3a3712142569af0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 4f1877d90aa542f7b3a\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "4f1877d90aa542f7b3a3712142569af0", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4f1877d90aa542f7b3a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4f1877d90aa542f7b3a3712142569af0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798830719.8151555, length: 0.07696819305419922}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 13a8df1a530648888de\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "13a8df1a530648888de2856542b435b0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 13a8df1a530648888de\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "13a8df1a530648888de2856542b435b0", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 13a8df1a530648888de\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "13a8df1a530648888de2856542b435b0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 72a288e762804b0da5e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "72a288e762804b0da5e2179f568490dd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 72a288e762804b0da5e\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "72a288e762804b0da5e2179f568490dd", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 72a288e762804b0da5e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "72a288e762804b0da5e2179f568490dd"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830719.9009657, length: 0.09732818603515625}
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
            plan: &65 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 958e6ba3df744d90af8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "958e6ba3df744d90af81ed90187e285c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 958e6ba3df744d90af8\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "958e6ba3df744d90af81ed90187e285c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8d99ed9017f94f63874\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8d99ed9017f94f63874398d7b3036960", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 75f7b1667fe740dfa5b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "75f7b1667fe740dfa5bbb09fca776893", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 29fa782c022043a39cc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "29fa782c022043a39ccc633305088dd8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9c0fb6e13b4749dc809\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9c0fb6e13b4749dc8099f2a2a2581d2c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b2c92d27c1514bf08c9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b2c92d27c1514bf08c93b5e971b9a288', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 958e6ba3df744d90af8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "958e6ba3df744d90af81ed90187e285c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance b2c92d27c1514bf08c9\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'b2c92d27c1514bf08c93b5e971b9a288', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b2c92d27c1514bf08c9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b2c92d27c1514bf08c93b5e971b9a288'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &105 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &106
            - *27
            - *28
            - &67 [&40 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &84 [&41 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &85 [&42 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &86 [&43 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&44 {id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &45 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &46 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&47 {id: &87 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &48 [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &49 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &50 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &51 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830720.0414226, length: 0.10475420951843262}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 76201a71c8494ba89cc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "76201a71c8494ba89cc11017abee1466", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 76201a71c8494ba89cc\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "76201a71c8494ba89cc11017abee1466", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 76201a71c8494ba89cc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "76201a71c8494ba89cc11017abee1466"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798830722.015447, length: 0.18247509002685547}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &53 [&101 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *32
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 41f3ded0fe9f4f219b4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "41f3ded0fe9f4f219b4faedd494e6f30", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 41f3ded0fe9f4f219b4\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "41f3ded0fe9f4f219b4faedd494e6f30", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 41f3ded0fe9f4f219b4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "41f3ded0fe9f4f219b4faedd494e6f30"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b12c26a647a649d6a5f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b12c26a647a649d6a5f978140a3e8426', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance b12c26a647a649d6a5f\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'b12c26a647a649d6a5f978140a3e8426', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b12c26a647a649d6a5f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b12c26a647a649d6a5f978140a3e8426'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830729.2898605, length: 0.4894247055053711}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f71a5fe69c104ad2929\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f71a5fe69c104ad2929b2fa2f6a2e981', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance f71a5fe69c104ad2929\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'f71a5fe69c104ad2929b2fa2f6a2e981', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f71a5fe69c104ad2929\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f71a5fe69c104ad2929b2fa2f6a2e981'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 83bb80e259ea4e50af1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "83bb80e259ea4e50af18ae10ae45b017", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 83bb80e259ea4e50af1\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "83bb80e259ea4e50af18ae10ae45b017", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 83bb80e259ea4e50af1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "83bb80e259ea4e50af18ae10ae45b017"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *24
            trace: *25
            reached: 0
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830729.909528, length: 0.3260228633880615}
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
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3354179d352b493bb58\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3354179d352b493bb58a88ab15616ff9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3354179d352b493bb58\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3354179d352b493bb58a88ab15616ff9", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3354179d352b493bb58\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3354179d352b493bb58a88ab15616ff9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock db47586406664b82ac7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'db47586406664b82ac74d2a2d1a11f0c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance db47586406664b82ac7\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'db47586406664b82ac74d2a2d1a11f0c', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock db47586406664b82ac7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'db47586406664b82ac74d2a2d1a11f0c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830720.1651728, length: 0.09992122650146484}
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
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89999}], [{Expiring: 89999}]], [[{Expiring: 89997}], [{Expiring: 89995}]], &71 [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89989}], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89996}], [{Expiring: 89993}]], &64 [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89990}], [{Expiring: 89988}]], [[{Expiring: 89987}], [Absent]]]
            has_references: false
          - trial: {plan: &39 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5d2fc0f7679346be95e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5d2fc0f7679346be95e836057b1b3ad5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7666f553ea9d4f9ca25\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7666f553ea9d4f9ca2524cacc98e523f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 60fb7706883b4b138ee\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "60fb7706883b4b138ee3623429bcbb78", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0dcc62a577c04a989e8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0dcc62a577c04a989e8a6b4665538513", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cfddf593159941f5803\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cfddf593159941f5803f0ecd1d331dad', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dc71bf64fe294199a9e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dc71bf64fe294199a9eaf0e6f710deb9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 5d2fc0f7679346be95e\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "5d2fc0f7679346be95e836057b1b3ad5", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5d2fc0f7679346be95e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5d2fc0f7679346be95e836057b1b3ad5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance dc71bf64fe294199a9e\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'dc71bf64fe294199a9eaf0e6f710deb9', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dc71bf64fe294199a9e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dc71bf64fe294199a9eaf0e6f710deb9'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798830720.2917035, length: 0.491473913192749}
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
                  - [[Absent], [{Expiring: 89997}]]
                  - [[{Expiring: 89925}], [{Expiring: 89899}]]
                  - [[{Expiring: 89892}], [{Expiring: 89889}]]
                  - [[{Expiring: 89876}], [{Expiring: 89868}]]
                  - [[{Expiring: 89860}], [{Expiring: 89850}]]
                  - [[{Expiring: 89845}], [{Expiring: 89845}]]
                  - [[{Expiring: 89828}], [{Expiring: 89823}]]
                  - [[{Expiring: 89821}], [{Expiring: 89819}]]
                  - [[{Expiring: 89791}], [Absent]]
                  - [[Absent], [{Expiring: 89984}]]
                  - [[{Expiring: 89925}], [{Expiring: 89925}]]
                  - [[{Expiring: 89921}], [{Expiring: 89919}]]
                  - [[{Expiring: 89912}], [{Expiring: 89909}]]
                  - [[{Expiring: 89906}], [Absent]]
            has_references: false
          - trial: {plan: *39, conditions: &54 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 42179a89369b45bf87e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "42179a89369b45bf87e4f2c65a74bc39", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1041d2c884a84e69bd5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1041d2c884a84e69bd537896d352dd21", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &66 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 1041d2c884a84e69bd5\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "1041d2c884a84e69bd537896d352dd21", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &59 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1041d2c884a84e69bd5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1041d2c884a84e69bd537896d352dd21"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 42179a89369b45bf87e\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "42179a89369b45bf87e4f2c65a74bc39", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *52
                - [&60 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&61 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&62 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&63 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&68 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: &69 [{slot: A, request: POST /after/disconnect/pay, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'expired'}, *14]
                endings: &70 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
                logs: {}
                state:
                  clock: {start: 1798830720.8369944, length: 0.35392165184020996}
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
                  states: [[[Absent], [{Expiring: 89993}]], [[Absent], [{Expiring: 89993}]], [[{Expiring: 89987}], [{Expiring: 89974}]], [[{Expiring: 89963}], [{Expiring: 89955}]], [[{Expiring: 89946}], [{Expiring: 89937}]], [[{Expiring: 89928}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &55 {order: [A, B], pauses: [*13, *5], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6be76ea1533b47a5ab7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6be76ea1533b47a5ab7ee2b8e8f281ab", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6be76ea1533b47a5ab7\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6be76ea1533b47a5ab7ee2b8e8f281ab", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6be76ea1533b47a5ab7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6be76ea1533b47a5ab7ee2b8e8f281ab"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ecd3e60c2a104ad1a44\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ecd3e60c2a104ad1a44e61f595de53b9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ecd3e60c2a104ad1a44\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ecd3e60c2a104ad1a44e61f595de53b9', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ecd3e60c2a104ad1a44\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ecd3e60c2a104ad1a44e61f595de53b9'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *56
                - *57
                - [*40, 5]
                - [&82 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&74 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&75 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &83 [&76 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830721.2175217, length: 0.22718501091003418}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89998}], [{Expiring: 89998}]], [[{Expiring: 89988}], [{Expiring: 89983}]], [[{Expiring: 89973}], [{Expiring: 89966}]], [[Absent], [{Expiring: 89999}]], &95 [[{Expiring: 89996}], [{Expiring: 89996}]], [[{Expiring: 89973}], [{Expiring: 89967}]], [[{Expiring: 89954}], [{Expiring: 89948}]], [[{Expiring: 89945}], [{Expiring: 89944}]], [[{Expiring: 89936}], [Absent]]]
            has_references: false
          - trial: {plan: &58 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 25ab420756e246c79cb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "25ab420756e246c79cb4bcbd40442bc3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 25ab420756e246c79cb\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "25ab420756e246c79cb4bcbd40442bc3", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &96 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 04ff7f0c9cf8463bb1f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "04ff7f0c9cf8463bb1fe31aba73e4e65", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 04ff7f0c9cf8463bb1f\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "04ff7f0c9cf8463bb1fe31aba73e4e65", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 04ff7f0c9cf8463bb1f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "04ff7f0c9cf8463bb1fe31aba73e4e65"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 25ab420756e246c79cb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "25ab420756e246c79cb4bcbd40442bc3"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *27
                - *28
                - *56
                - &79 [*40, 4]
                - &80 [*60, 5]
                - &81 [*61, 6]
                - [*62, 7]
                - [*63, 8]
                - [&89 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - &100 [&90 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830721.4988503, length: 0.22101664543151855}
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
                  states: [[[Absent], [{Expiring: 89986}]], [[{Expiring: 89978}], [{Expiring: 89977}]], [[{Expiring: 89975}], [{Expiring: 89971}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89998}], [{Expiring: 89994}]], *64, &77 [[{Expiring: 89990}], [{Expiring: 89987}]], [[{Expiring: 89986}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *65, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 80ac1d9f5b7e4d71ad3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "80ac1d9f5b7e4d71ad3eb0b4f5e260d6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 80ac1d9f5b7e4d71ad3\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "80ac1d9f5b7e4d71ad3eb0b4f5e260d6", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7509cb562f4b4e15969\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7509cb562f4b4e15969855a986513311", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *66
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 7509cb562f4b4e15969\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "7509cb562f4b4e15969855a986513311", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7509cb562f4b4e15969\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7509cb562f4b4e15969855a986513311"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *27
                - *28
                - *67
                - &73 [*60, 4]
                - &97 [*61, 5]
                - &98 [*62, 6]
                - &99 [*63, 7]
                - &88 [*68, 2]
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798830721.770734, length: 0.19446039199829102}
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
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89993}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89994}]], *71, &104 [[{Expiring: 89989}], [{Expiring: 89989}]], [[{Expiring: 89980}], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &72 {order: [A, B], pauses: [*11, *6], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 48f1f1eb310a48f6943\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "48f1f1eb310a48f694300f3cb117a03c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 48f1f1eb310a48f6943\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "48f1f1eb310a48f694300f3cb117a03c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ee04925a2d8e49dc996\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ee04925a2d8e49dc996338cc5544b912', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *66
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ee04925a2d8e49dc996\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ee04925a2d8e49dc996338cc5544b912', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ee04925a2d8e49dc996\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ee04925a2d8e49dc996338cc5544b912'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *67
                - *73
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*74, 5]
                - [*75, 6]
                - [*76, 7]
                reached: 2
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798830722.316542, length: 0.37540364265441895}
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
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89986}], [{Expiring: 89983}]], [[Absent], [{Expiring: 89996}]], *77, [[{Expiring: 89969}], [{Expiring: 89961}]], [[{Expiring: 89936}], [{Expiring: 89927}]], [[{Expiring: 89918}], [{Expiring: 89906}]], [[{Expiring: 89899}], [Absent]]]
            has_references: false
          - trial: {plan: &78 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8614ff029a5f4940b2e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8614ff029a5f4940b2edc1d7a87a76e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 8614ff029a5f4940b2e\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "8614ff029a5f4940b2edc1d7a87a76e5", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2919ea3627b24b1aaf3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2919ea3627b24b1aaf3f99f85e7b0480", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2919ea3627b24b1aaf3\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2919ea3627b24b1aaf3f99f85e7b0480", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8614ff029a5f4940b2e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8614ff029a5f4940b2edc1d7a87a76e5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2919ea3627b24b1aaf3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2919ea3627b24b1aaf3f99f85e7b0480"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - [*75, 7]
                - *83
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830722.7931597, length: 0.35453176498413086}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[{Expiring: 89978}], [{Expiring: 89970}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89987}], [{Expiring: 89985}]], [[{Expiring: 89975}], [{Expiring: 89969}]], [[{Expiring: 89963}], [{Expiring: 89946}]], [[{Expiring: 89937}], [{Expiring: 89931}]], [[{Expiring: 89917}], [{Expiring: 89894}]], [[{Expiring: 89881}], [Absent]]]
            has_references: false
          - trial: {plan: *65, conditions: &91 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c38de8a04e5f423b9e6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c38de8a04e5f423b9e693e201860d375', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c38de8a04e5f423b9e6\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c38de8a04e5f423b9e693e201860d375', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3f43b0026c364a2595d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3f43b0026c364a2595de6de15eda68a2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 27c0672761cd41f1b91\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "27c0672761cd41f1b919a0775dbf03f6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 86ea710c56e64834bc2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "86ea710c56e64834bc239cf6241a8560", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 059f563641224906a56\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "059f563641224906a56dc70f7f1a8725", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1e78554fc092432fa83\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1e78554fc092432fa838d0efb1ac9d89", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1d40fed425654a78894\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1d40fed425654a78894a0871d13c3f1d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5d8cd9aa4d8743d2b41\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5d8cd9aa4d8743d2b4133ea920636968", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 244fe9270be648a6a7e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "244fe9270be648a6a7e1f22d105dc6e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bb2c7e2802264d928f2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bb2c7e2802264d928f2ed6de24a74395', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 46d492f464d2498e8d7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "46d492f464d2498e8d7d0a8eaf763eb5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f7d729b347a84898a5b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f7d729b347a84898a5b56712d5089c44', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b4ee695d96344efa94a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b4ee695d96344efa94a1bb5ec9eb7047', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c38de8a04e5f423b9e6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c38de8a04e5f423b9e693e201860d375'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 2}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *27
                - *28
                - *67
                - *84
                - *85
                - *86
                - [{id: *87, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - *88
                - [*89, 15]
                - [*90, 16]
                reached: 1
                exchanges: &92 [*15, {slot: B, request: POST /after/disconnect/pay, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: &93 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
                logs: {}
                state:
                  clock: {start: 1798830723.285106, length: 0.4936504364013672}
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
                  conditions: *91
                  states:
                  - [[Absent], [{Expiring: 89995}]]
                  - [[{Expiring: 89988}], [{Expiring: 89986}]]
                  - [[{Expiring: 89891}], [{Expiring: 89884}]]
                  - [[{Expiring: 89861}], [{Expiring: 89860}]]
                  - [[{Expiring: 89840}], [{Expiring: 89833}]]
                  - [[{Expiring: 89797}], [{Expiring: 89794}]]
                  - [[{Expiring: 89779}], [{Expiring: 89774}]]
                  - [[{Expiring: 89755}], [{Expiring: 89740}]]
                  - [[{Expiring: 89721}], [{Expiring: 89708}]]
                  - [[{Expiring: 89693}], [{Expiring: 89690}]]
                  - [[{Expiring: 89673}], [{Expiring: 89673}]]
                  - [[{Expiring: 89655}], [{Expiring: 89653}]]
                  - [[{Expiring: 89637}], [{Expiring: 89631}]]
                  - [[{Expiring: 89616}], [{Expiring: 89614}]]
                  - [[{Expiring: 89598}], [{Expiring: 89595}]]
                  - [[{Expiring: 89589}], [{Expiring: 89587}]]
                  - [[{Expiring: 89580}], [Absent]]
            has_references: false
          - trial: {plan: *65, conditions: &94 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 68f0de646cb6405e980\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "68f0de646cb6405e98000c0bbe6a5937", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 68f0de646cb6405e980\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "68f0de646cb6405e98000c0bbe6a5937", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 639385e2744740cba80\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "639385e2744740cba8084fae9145f90b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 68f0de646cb6405e980\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "68f0de646cb6405e98000c0bbe6a5937"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace:
                - *27
                - *28
                - *67
                - *88
                - [*89, 4]
                - [*90, 5]
                reached: 1
                exchanges: *92
                endings: *93
                logs: {}
                state:
                  clock: {start: 1798830723.835703, length: 0.25719308853149414}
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
                  conditions: *94
                  states: [[[Absent], [{Expiring: 89999}]], *95, [[{Expiring: 89913}], [{Expiring: 89912}]], [[{Expiring: 89899}], [{Expiring: 89897}]], [[{Expiring: 89889}], [{Expiring: 89883}]], [[{Expiring: 89880}], [Absent]]]
            has_references: false
          - trial: {plan: *65, conditions: &103 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9bb81554ef6b405c886\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9bb81554ef6b405c886669c3807bbedf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 9bb81554ef6b405c886\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "9bb81554ef6b405c886669c3807bbedf", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cee5a83815924ef394d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cee5a83815924ef394dbdcae051bf303', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - &107 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &108 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance  90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', [], [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &109 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cee5a83815924ef394d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cee5a83815924ef394dbdcae051bf303'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *96
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9bb81554ef6b405c886\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9bb81554ef6b405c886669c3807bbedf"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &110 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &111
                - *27
                - *28
                - *67
                - *73
                - *97
                - *98
                - *99
                - *88
                - [*89, 8]
                - *100
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830724.153026, length: 0.38230419158935547}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &112 [*101, *102]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [{Expiring: 89998}]], *104, [[{Expiring: 89861}], [{Expiring: 89858}]], [[{Expiring: 89826}], [{Expiring: 89823}]], [[{Expiring: 89817}], [{Expiring: 89802}]], [[{Expiring: 89796}], [{Expiring: 89789}]], [[{Expiring: 89771}], [{Expiring: 89764}]], [[{Expiring: 89742}], [{Expiring: 89732}]], [[{Expiring: 89725}], [{Expiring: 89718}]], [[{Expiring: 89710}], [Absent]]]
            has_references: true
          - trial: {plan: *65, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 343d1a4c7ace4e6aad7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "343d1a4c7ace4e6aad7fda9b5695e403", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 343d1a4c7ace4e6aad7\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "343d1a4c7ace4e6aad7fda9b5695e403", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a310ee95a424402992d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a310ee95a424402992d9b89fe3482003', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1f74fef944e547b3815\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1f74fef944e547b38152e68cc0cfe796", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cc340deb4c6a4cc1ba4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cc340deb4c6a4cc1ba4c75ef8d2ab9a3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ee18f2bfa1974c9fa27\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ee18f2bfa1974c9fa272293e65ee9144', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock caaa220786744fcb87b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'caaa220786744fcb87b17e0a9222d5a5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 343d1a4c7ace4e6aad7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "343d1a4c7ace4e6aad7fda9b5695e403"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance caaa220786744fcb87b\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'caaa220786744fcb87b17e0a9222d5a5', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock caaa220786744fcb87b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'caaa220786744fcb87b17e0a9222d5a5'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *105
                trace: *106
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830730.468526, length: 1.0555219650268555}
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
                  - [[Absent], [{Expiring: 89991}]]
                  - [[{Expiring: 89963}], [{Expiring: 89919}]]
                  - [[{Expiring: 89735}], [{Expiring: 89725}]]
                  - [[{Expiring: 89689}], [{Expiring: 89686}]]
                  - [[{Expiring: 89667}], [{Expiring: 89628}]]
                  - [[{Expiring: 89607}], [{Expiring: 89601}]]
                  - [[{Expiring: 89596}], [{Expiring: 89547}]]
                  - [[{Expiring: 89511}], [{Expiring: 89501}]]
                  - [[{Expiring: 89492}], [Absent]]
                  - [[Absent], [{Expiring: 89995}]]
                  - [[{Expiring: 89981}], [{Expiring: 89964}]]
                  - [[{Expiring: 89936}], [{Expiring: 89874}]]
                  - [[{Expiring: 89845}], [{Expiring: 89844}]]
                  - [[{Expiring: 89810}], [Absent]]
            has_references: false
          - trial: {plan: *65, conditions: *103, is_replay: true}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6e21f6079f0c470d949\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6e21f6079f0c470d9499a60820a5e834", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6e21f6079f0c470d949\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6e21f6079f0c470d9499a60820a5e834", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 973e17c8493f45ecb4c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "973e17c8493f45ecb4c2a656436a9d20", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *107
                - *108
                - *109
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 973e17c8493f45ecb4c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "973e17c8493f45ecb4c2a656436a9d20"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *96
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6e21f6079f0c470d949\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6e21f6079f0c470d9499a60820a5e834"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798830731.7009661, length: 0.5156838893890381}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *112
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [{Expiring: 89966}]], [[{Expiring: 89950}], [{Expiring: 89929}]], [[{Expiring: 89800}], [{Expiring: 89799}]], [[{Expiring: 89758}], [{Expiring: 89757}]], [[{Expiring: 89754}], [{Expiring: 89737}]], [[{Expiring: 89726}], [{Expiring: 89718}]], [[{Expiring: 89696}], [{Expiring: 89690}]], [[{Expiring: 89671}], [{Expiring: 89665}]], [[{Expiring: 89654}], [{Expiring: 89643}]], [[{Expiring: 89622}], [Absent]]]
            has_references: true
        sources:
          "0":
            was_tried: true
            traces: [[*9, &113 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 108, function: null, is_package: false}, {file: wallet.py, line: 108, function: after, is_package: false}]]]
            naming_table: []
          "10":
            was_tried: true
            traces: [[*4, *113]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
