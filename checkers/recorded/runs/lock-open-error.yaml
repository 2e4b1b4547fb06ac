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
      serial: &30
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ffa464a0c6ec4c38b38\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ffa464a0c6ec4c38b38c9d8020f46256', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ffa464a0c6ec4c38b38\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ffa464a0c6ec4c38b38c9d8020f46256', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH log paid, arguments: [!bytes 'log', !bytes 'paid'], keys: [[RPUSH, !bytes 'log']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ffa464a0c6ec4c38b38\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ffa464a0c6ec4c38b38c9d8020f46256'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5f6dfa0d42b6498fbd0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5f6dfa0d42b6498fbd08631f25043695", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 5f6dfa0d42b6498fbd0\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "5f6dfa0d42b6498fbd08631f25043695", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5f6dfa0d42b6498fbd0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5f6dfa0d42b6498fbd08631f25043695"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &25
        - &27 [{id: &9 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &10 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &58 [{id: &11 {actor: A, label: 2288106820, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &59 [{id: &12 {actor: A, label: 1861290266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &13 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &4 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &6 {actor: B, label: 2288106820, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &7 {actor: B, label: 1861290266, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &8 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &26 [&15 {slot: A, request: POST /after/error/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &14 {slot: B, request: POST /after/error/pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *3}
        logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:00] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:00] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798830720.4049976, length: 0.3147914409637451}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}, &102 {key: [0, !bytes 'log'], old: null, new: [paid, paid], has_ttl: false}]
          expired_keys: []
          ports: &18 [15405, 22400, 24468, 29277, 32881, 32885, 33619, 34149, 34199, 34729, 35767, 35825, 36843, 37839, 38551, 40023, 40749, 42361, 43781, 44721, 45177, 46335]
          delay_queues: []
          has_unread_keys: false
      - plan: &33 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ca83d664bcae43ff902\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ca83d664bcae43ff902b1d14472710df', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ca83d664bcae43ff902\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ca83d664bcae43ff902b1d14472710df', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ca83d664bcae43ff902\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ca83d664bcae43ff902b1d14472710df'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0f0d95dd237549448c3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0f0d95dd237549448c3a2e278c1bd9cc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0f0d95dd237549448c3\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0f0d95dd237549448c3a2e278c1bd9cc", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0f0d95dd237549448c3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0f0d95dd237549448c3a2e278c1bd9cc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &37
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
        exchanges: &38 [*14, *15]
        endings: *16
        logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:01] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:00] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798830720.7952151, length: 0.290607213973999}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4a229ef315ec4f9ba09\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4a229ef315ec4f9ba0979fecee041d9c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 4a229ef315ec4f9ba09\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "4a229ef315ec4f9ba0979fecee041d9c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4a229ef315ec4f9ba09\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4a229ef315ec4f9ba0979fecee041d9c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a0054660373f44f4a8d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a0054660373f44f4a8d3a420d1c8ce47', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a0054660373f44f4a8d\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a0054660373f44f4a8d3a420d1c8ce47', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a0054660373f44f4a8d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a0054660373f44f4a8d3a420d1c8ce47'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: &29 {A: "127.0.0.1 - - [01/Jan/2027 19:12:01] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:01] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798830721.108739, length: 0.2089240550994873}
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
            plan: &68 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2fa859b30ba84054930\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2fa859b30ba840549309dbabd8f97e3e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2fa859b30ba84054930\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2fa859b30ba840549309dbabd8f97e3e", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5acd987760834bf5bdf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5acd987760834bf5bdfbeb0382713155", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e46d72c58c304165b00\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e46d72c58c304165b00d23284eb7ba0f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f11dc8bba3f94b44bda\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f11dc8bba3f94b44bda6b5f85f409ee5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a5596f6823be463db6b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a5596f6823be463db6b5c6e6eb15ea2f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3c6922b5c11641b2acb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3c6922b5c11641b2acbfb1c8f60eaff5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2fa859b30ba84054930\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2fa859b30ba840549309dbabd8f97e3e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3c6922b5c11641b2acb\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3c6922b5c11641b2acbfb1c8f60eaff5", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3c6922b5c11641b2acb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3c6922b5c11641b2acbfb1c8f60eaff5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &104 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &105
            - *27
            - *28
            - &70 [&42 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &87 [&43 {id: {actor: B, label: 2547978664, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &88 [&44 {id: {actor: B, label: 2547978664, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &89 [&45 {id: {actor: B, label: 2547978664, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&46 {id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &47 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &48 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&49 {id: &90 {actor: B, label: 2547978664, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &50 [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &51 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &52 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &53 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *26
            endings: *16
            logs: *29
            state:
              clock: {start: 1798830721.4885626, length: 0.28451037406921387}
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
    follow_ups: [[fail-open, 0, {window_end: null, sources: &111 {was_tried: true, traces: [[*4, &110 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 108, function: null, is_package: false}, {file: wallet.py, line: 108, function: after, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *30
        order_varies: false
        entries:
        - Reference:
            plan: {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a3086c5b62884c6095d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3086c5b62884c6095da99278a64b148', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a3086c5b62884c6095d\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a3086c5b62884c6095da99278a64b148', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a3086c5b62884c6095d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a3086c5b62884c6095da99278a64b148'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            logs: {B: "127.0.0.1 - - [01/Jan/2027 19:12:04] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798830723.9733212, length: 0.13276338577270508}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &55 [&101 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}, {key: [0, !bytes 'log'], old: null, new: [paid], has_ttl: false}]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *33
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a2ddb7af8c234606b64\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a2ddb7af8c234606b6466dabebc3c25d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance a2ddb7af8c234606b64\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'a2ddb7af8c234606b6466dabebc3c25d', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a2ddb7af8c234606b64\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a2ddb7af8c234606b6466dabebc3c25d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 04ecfdb3bf0541bba55\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "04ecfdb3bf0541bba55ed4550e8886d4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 04ecfdb3bf0541bba55\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "04ecfdb3bf0541bba55ed4550e8886d4", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 04ecfdb3bf0541bba55\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "04ecfdb3bf0541bba55ed4550e8886d4"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *36
            trace: *37
            reached: 0
            exchanges: *38
            endings: *16
            logs: &39 {A: "127.0.0.1 - - [01/Jan/2027 19:12:06] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:06] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798830726.064591, length: 0.32700037956237793}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2b7ebb39ad994cd6a61\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2b7ebb39ad994cd6a61e546202d103b4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2b7ebb39ad994cd6a61\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2b7ebb39ad994cd6a61e546202d103b4", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2b7ebb39ad994cd6a61\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2b7ebb39ad994cd6a61e546202d103b4"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock afc418be7f5549d8acd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'afc418be7f5549d8acd9f1722f9414b7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance afc418be7f5549d8acd\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'afc418be7f5549d8acd9f1722f9414b7', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock afc418be7f5549d8acd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'afc418be7f5549d8acd9f1722f9414b7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *24
            trace: *25
            reached: 0
            exchanges: *26
            endings: *16
            logs: *39
            state:
              clock: {start: 1798830726.4849517, length: 0.4379305839538574}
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
          - trial: {plan: *19, conditions: &40 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3410db3cd2f442f588b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3410db3cd2f442f588b0e3579a65c7ee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 3410db3cd2f442f588b\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "3410db3cd2f442f588b0e3579a65c7ee", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3410db3cd2f442f588b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3410db3cd2f442f588b0e3579a65c7ee"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ca73414b51a64f7387a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ca73414b51a64f7387af6d4bbe04e5c9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ca73414b51a64f7387a\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ca73414b51a64f7387af6d4bbe04e5c9', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ca73414b51a64f7387a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ca73414b51a64f7387af6d4bbe04e5c9'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:01] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:02] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830721.8371944, length: 0.3809490203857422}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 89991}]], [[{Expiring: 89980}], [{Expiring: 89978}]], [[{Expiring: 89975}], [{Expiring: 89972}]], [[{Expiring: 89960}], [{Expiring: 89958}]], [[{Expiring: 89952}], [Absent]], [[Absent], [{Expiring: 89998}]], &74 [[{Expiring: 89990}], [{Expiring: 89988}]], [[{Expiring: 89979}], [{Expiring: 89970}]], [[{Expiring: 89956}], [{Expiring: 89934}]], [[{Expiring: 89928}], [Absent]]]
            has_references: false
          - trial: {plan: &41 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 897605291ff946ab91d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "897605291ff946ab91dac3884cf4a20c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dfff7971160e43b18c2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dfff7971160e43b18c2655e6faa367c6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 478c47a3890f464e9aa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "478c47a3890f464e9aa410884b71de9e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9e0103d0cd994dd595b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9e0103d0cd994dd595ba808d32e692bb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c6397511b2cd4285930\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c6397511b2cd4285930a843a197af0bb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2b2d0f5ad82d43f88a4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2b2d0f5ad82d43f88a41b4cc6d5d91ea", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 897605291ff946ab91d\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "897605291ff946ab91dac3884cf4a20c", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 897605291ff946ab91d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "897605291ff946ab91dac3884cf4a20c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2b2d0f5ad82d43f88a4\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2b2d0f5ad82d43f88a41b4cc6d5d91ea", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2b2d0f5ad82d43f88a4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2b2d0f5ad82d43f88a41b4cc6d5d91ea"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *27
                - &54 [*42, 2]
                - [*43, 3]
                - [*44, 4]
                - [*45, 5]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*46, 7]
                - *47
                - *48
                - [*49, 6]
                - *50
                - *51
                - *52
                - *53
                reached: 1
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:02] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:02] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830722.2604883, length: 0.3750276565551758}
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
                  conditions: *40
                  states:
                  - [[Absent], [{Expiring: 89997}]]
                  - [[{Expiring: 89900}], [{Expiring: 89892}]]
                  - [[{Expiring: 89884}], [{Expiring: 89878}]]
                  - [[{Expiring: 89872}], [{Expiring: 89869}]]
                  - [[{Expiring: 89849}], [{Expiring: 89845}]]
                  - [[{Expiring: 89836}], [{Expiring: 89833}]]
                  - [[{Expiring: 89829}], [{Expiring: 89826}]]
                  - [[{Expiring: 89819}], [{Expiring: 89816}]]
                  - [[{Expiring: 89811}], [Absent]]
                  - [[Absent], [{Expiring: 89998}]]
                  - &60 [[{Expiring: 89995}], [{Expiring: 89994}]]
                  - [[{Expiring: 89978}], [{Expiring: 89971}]]
                  - [[{Expiring: 89965}], [{Expiring: 89955}]]
                  - [[{Expiring: 89949}], [Absent]]
            has_references: false
          - trial: {plan: *41, conditions: &56 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock fca4b17dd2364e539be\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fca4b17dd2364e539bed9901aa247394', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6310e5e6d94a4f4b952\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6310e5e6d94a4f4b952b87dd54b4e7fa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6310e5e6d94a4f4b952\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6310e5e6d94a4f4b952b87dd54b4e7fa", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &62 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6310e5e6d94a4f4b952\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6310e5e6d94a4f4b952b87dd54b4e7fa"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance fca4b17dd2364e539be\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'fca4b17dd2364e539bed9901aa247394', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *54
                - [&63 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&64 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&65 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&66 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&71 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: &72 [{slot: A, request: POST /after/error/pay, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'expired'}, *14]
                endings: &73 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:03] \"\e[31m\e[1mPOST /after/error/pay HTTP/1.1\e[0m\" 409 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:02] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830722.6898255, length: 0.3328859806060791}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *55
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89998}]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89989}], [{Expiring: 89982}]], [[{Expiring: 89977}], [{Expiring: 89972}]], [[{Expiring: 89968}], [{Expiring: 89957}]], [[{Expiring: 89952}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &57 {order: [A, B], pauses: [*13, *5], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bf851833a00648e69c7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bf851833a00648e69c7c261422f894a5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance bf851833a00648e69c7\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'bf851833a00648e69c7c261422f894a5', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock bf851833a00648e69c7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'bf851833a00648e69c7c261422f894a5'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ba146a5b7d1348e9aa2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ba146a5b7d1348e9aa20b3e8bfb16e3f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ba146a5b7d1348e9aa2\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ba146a5b7d1348e9aa20b3e8bfb16e3f', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ba146a5b7d1348e9aa2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ba146a5b7d1348e9aa20b3e8bfb16e3f'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *58
                - *59
                - [*42, 5]
                - [&84 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&77 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&78 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &85 [&79 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *26
                endings: *16
                logs: &67 {A: "127.0.0.1 - - [01/Jan/2027 19:12:03] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:03] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830723.0476255, length: 0.3053297996520996}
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
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89999}]], *60, [[{Expiring: 89987}], [{Expiring: 89979}]], [[{Expiring: 89969}], [{Expiring: 89967}]], [[Absent], [{Expiring: 89984}]], [[{Expiring: 89977}], [{Expiring: 89964}]], [[{Expiring: 89950}], [{Expiring: 89938}]], [[{Expiring: 89933}], [{Expiring: 89929}]], [[{Expiring: 89920}], [{Expiring: 89913}]], [[{Expiring: 89909}], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0100613365e14828ade\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0100613365e14828adea90ac9c89fb55", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 0100613365e14828ade\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "0100613365e14828adea90ac9c89fb55", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &96 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ccf6f16a142a45f39b9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ccf6f16a142a45f39b9f9e896ac79235', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance ccf6f16a142a45f39b9\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'ccf6f16a142a45f39b9f9e896ac79235', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ccf6f16a142a45f39b9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ccf6f16a142a45f39b9f9e896ac79235'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0100613365e14828ade\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0100613365e14828adea90ac9c89fb55"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *27
                - *28
                - *58
                - &81 [*42, 4]
                - &82 [*63, 5]
                - &83 [*64, 6]
                - [*65, 7]
                - [*66, 8]
                - [&92 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - &100 [&93 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *26
                endings: *16
                logs: *67
                state:
                  clock: {start: 1798830723.3991935, length: 0.20005154609680176}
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
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89987}], [{Expiring: 89985}]], &86 [[{Expiring: 89982}], [{Expiring: 89979}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89993}], [{Expiring: 89989}]], [[{Expiring: 89987}], [{Expiring: 89986}]], [[{Expiring: 89985}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *68, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e8fc5dd1a12e4cae9dd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e8fc5dd1a12e4cae9dd73fe529f81a12', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance e8fc5dd1a12e4cae9dd\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'e8fc5dd1a12e4cae9dd73fe529f81a12', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f1fe2e3502e141c6932\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f1fe2e3502e141c6932204f70ffeb5ce', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance f1fe2e3502e141c6932\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'f1fe2e3502e141c6932204f70ffeb5ce', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f1fe2e3502e141c6932\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f1fe2e3502e141c6932204f70ffeb5ce'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *27
                - *28
                - *70
                - &76 [*63, 4]
                - &97 [*64, 5]
                - &98 [*65, 6]
                - &99 [*66, 7]
                - &91 [*71, 2]
                reached: 1
                exchanges: *72
                endings: *73
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:03] \"\e[31m\e[1mPOST /after/error/pay HTTP/1.1\e[0m\" 409 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:03] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830723.6302192, length: 0.279160737991333}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *55
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89986}], [{Expiring: 89985}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89998}], [{Expiring: 89993}]], *74, [[{Expiring: 89986}], [{Expiring: 89979}]], [[{Expiring: 89969}], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &75 {order: [A, B], pauses: [*11, *6], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b10253b82a574a838cd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b10253b82a574a838cde5adf92f38b9d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance b10253b82a574a838cd\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'b10253b82a574a838cde5adf92f38b9d', [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 53205dc88ff24b95800\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "53205dc88ff24b9580057dea22a7d49a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 53205dc88ff24b95800\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "53205dc88ff24b9580057dea22a7d49a", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 53205dc88ff24b95800\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "53205dc88ff24b9580057dea22a7d49a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *70
                - *76
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*77, 5]
                - [*78, 6]
                - [*79, 7]
                reached: 2
                exchanges: *72
                endings: *73
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:04] \"\e[31m\e[1mPOST /after/error/pay HTTP/1.1\e[0m\" 409 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:04] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830724.2366252, length: 0.20414972305297852}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *55
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89979}], [{Expiring: 89978}]], [[Absent], [{Expiring: 89987}]], [[{Expiring: 89983}], [{Expiring: 89977}]], [[{Expiring: 89975}], [{Expiring: 89971}]], [[{Expiring: 89963}], [{Expiring: 89962}]], [[{Expiring: 89956}], [{Expiring: 89953}]], [[{Expiring: 89949}], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 171afb3e06164f3e8de\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "171afb3e06164f3e8dee0e63e51b1d14", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 171afb3e06164f3e8de\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "171afb3e06164f3e8dee0e63e51b1d14", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5f36145283aa468f879\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5f36145283aa468f8796e66d842580c0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 5f36145283aa468f879\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "5f36145283aa468f8796e66d842580c0", [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 171afb3e06164f3e8de\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "171afb3e06164f3e8dee0e63e51b1d14"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5f36145283aa468f879\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5f36145283aa468f8796e66d842580c0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *27
                - *28
                - *58
                - *81
                - *82
                - *83
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*84, 8]
                - [*78, 7]
                - *85
                reached: 2
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:04] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:04] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830724.4988108, length: 0.29413771629333496}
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
                  conditions: *56
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89993}], [{Expiring: 89991}]], [[{Expiring: 89979}], [{Expiring: 89976}]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89992}], [{Expiring: 89991}]], *86, [[{Expiring: 89972}], [{Expiring: 89949}]], [[{Expiring: 89944}], [{Expiring: 89930}]], [[{Expiring: 89907}], [{Expiring: 89903}]], [[{Expiring: 89894}], [Absent]]]
            has_references: false
          - trial: {plan: *68, conditions: &94 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2c267678f97640efa06\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2c267678f97640efa06f11a2fd80fc55", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 2c267678f97640efa06\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "2c267678f97640efa06f11a2fd80fc55", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 909618a188104341ae4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "909618a188104341ae4e4f8b4975ef75", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 81a8be70761346138f8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "81a8be70761346138f8649a2bbed0737", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b42d278718544ac78e3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b42d278718544ac78e3a3bd6e99f16a3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 69712a308921495faf5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "69712a308921495faf557298efd3b8a6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock eba776f48d5e4e52a99\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eba776f48d5e4e52a99dd415800a5277', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 116b8191494d43ebb12\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "116b8191494d43ebb128d1fb2f8a0be3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8c5f37f245424e47b8d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8c5f37f245424e47b8deb95dc6c31229", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4a755e3e0e4f46f2a8d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4a755e3e0e4f46f2a8d311376e8d632c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7723b29522d14a63b6b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7723b29522d14a63b6bab4761ff2ecc4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 450c73fc754b42efac4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "450c73fc754b42efac41ba1b7872e83b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8128ba6f821b4c44a42\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8128ba6f821b4c44a42f379cf718dcab", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cc339b2d376447faa6d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cc339b2d376447faa6dac3665bcd8c0d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2c267678f97640efa06\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2c267678f97640efa06f11a2fd80fc55"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 2}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *27
                - *28
                - *70
                - *87
                - *88
                - *89
                - [{id: *90, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2547978664, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2547978664, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2547978664, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2547978664, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2547978664, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2547978664, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2547978664, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - *91
                - [*92, 15]
                - [*93, 16]
                reached: 1
                exchanges: [*15, {slot: B, request: POST /after/error/pay, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:05] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:05] \"\e[31m\e[1mPOST /after/error/pay HTTP/1.1\e[0m\" 423 -\n"}
                state:
                  clock: {start: 1798830724.9970667, length: 0.5381226539611816}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *55
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89994}], [{Expiring: 89993}]]
                  - [[{Expiring: 89906}], [{Expiring: 89899}]]
                  - [[{Expiring: 89874}], [{Expiring: 89868}]]
                  - [[{Expiring: 89838}], [{Expiring: 89835}]]
                  - [[{Expiring: 89818}], [{Expiring: 89814}]]
                  - [[{Expiring: 89786}], [{Expiring: 89776}]]
                  - [[{Expiring: 89763}], [{Expiring: 89758}]]
                  - [[{Expiring: 89745}], [{Expiring: 89742}]]
                  - [[{Expiring: 89714}], [{Expiring: 89714}]]
                  - [[{Expiring: 89693}], [{Expiring: 89692}]]
                  - [[{Expiring: 89670}], [{Expiring: 89670}]]
                  - [[{Expiring: 89655}], [{Expiring: 89642}]]
                  - [[{Expiring: 89626}], [{Expiring: 89621}]]
                  - [[{Expiring: 89591}], [{Expiring: 89589}]]
                  - [[{Expiring: 89586}], [{Expiring: 89586}]]
                  - [[{Expiring: 89580}], [Absent]]
            has_references: false
          - trial: {plan: *68, conditions: &103 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 50d1c3325e8e4045809\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "50d1c3325e8e4045809effc8117f290d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 50d1c3325e8e4045809\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "50d1c3325e8e4045809effc8117f290d", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 31922dfa4c754bfdaff\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "31922dfa4c754bfdaffd8c633005c297", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &95 {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *69
                - &106 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance  90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', [], [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 31922dfa4c754bfdaff\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "31922dfa4c754bfdaffd8c633005c297"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *96
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 50d1c3325e8e4045809\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "50d1c3325e8e4045809effc8117f290d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &107 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &108
                - *27
                - *28
                - *70
                - *76
                - *97
                - *98
                - *99
                - *91
                - [*92, 8]
                - *100
                reached: 1
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:05] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:05] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830725.577872, length: 0.361983060836792}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &109 [*101, *102]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89993}]], [[{Expiring: 89876}], [{Expiring: 89873}]], [[{Expiring: 89859}], [{Expiring: 89857}]], [[{Expiring: 89850}], [{Expiring: 89849}]], [[{Expiring: 89844}], [{Expiring: 89833}]], [[{Expiring: 89803}], [{Expiring: 89797}]], [[{Expiring: 89771}], [{Expiring: 89761}]], [[{Expiring: 89753}], [{Expiring: 89745}]], [[{Expiring: 89735}], [Absent]]]
            has_references: true
          - trial: {plan: *68, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6add34af00d44e8b88c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6add34af00d44e8b88c3763d2d458e15", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 6add34af00d44e8b88c\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "6add34af00d44e8b88c3763d2d458e15", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b8e5982600e142b2976\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b8e5982600e142b297612d017c975f44', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c2f35606dda545368b8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c2f35606dda545368b86d76718f205b3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 105200051bd44f0687e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "105200051bd44f0687ee18a2024d54ff", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8de231ce2b544a68b06\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8de231ce2b544a68b06ccce4bd91f1aa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c4825ef080e347619a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4825ef080e347619a513d02c8646354', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6add34af00d44e8b88c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6add34af00d44e8b88c3763d2d458e15"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance c4825ef080e347619a5\u2026 80", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes 'c4825ef080e347619a513d02c8646354', [56, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c4825ef080e347619a5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c4825ef080e347619a513d02c8646354'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *104
                trace: *105
                reached: 1
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:07] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:07] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830727.1121814, length: 0.5085146427154541}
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
                  conditions: *40
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89992}], [{Expiring: 89988}]]
                  - [[{Expiring: 89901}], [{Expiring: 89882}]]
                  - [[{Expiring: 89878}], [{Expiring: 89872}]]
                  - [[{Expiring: 89865}], [{Expiring: 89851}]]
                  - [[{Expiring: 89843}], [{Expiring: 89827}]]
                  - [[{Expiring: 89812}], [{Expiring: 89800}]]
                  - [[{Expiring: 89765}], [{Expiring: 89761}]]
                  - [[{Expiring: 89750}], [Absent]]
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89999}], [{Expiring: 89998}]]
                  - [[{Expiring: 89975}], [{Expiring: 89973}]]
                  - [[{Expiring: 89970}], [{Expiring: 89969}]]
                  - [[{Expiring: 89962}], [Absent]]
            has_references: false
          - trial: {plan: *68, conditions: *103, is_replay: true}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8b95f26c4d3d4159934\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8b95f26c4d3d415993412071c06b82bb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if ARGV[1] ~= '' an\u2026 1 balance 8b95f26c4d3d4159934\u2026 90", arguments: [!bytes "\n            if ARGV[1] ~= '' and redis.call('get', 'wallet:lock') ~= ARGV[1] then return 0 end\n            return redis.call('set', KEYS[1], ARGV[2])", [49], !bytes 'balance', !bytes "8b95f26c4d3d415993412071c06b82bb", [57, 48]], keys: [[EVAL, !bytes 'balance']], script_hash: "83c2e685fea9f11d8d03d8500e884f760b14dce3", parts: [d2b8f7bd96376b22]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock aaec54aecb2b45629f8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'aaec54aecb2b45629f83b099b28c78ae', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *69
                - *106
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock aaec54aecb2b45629f8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'aaec54aecb2b45629f83b099b28c78ae'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *96
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8b95f26c4d3d4159934\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8b95f26c4d3d415993412071c06b82bb"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *107
                trace: *108
                reached: 1
                exchanges: *26
                endings: *16
                logs: {A: "127.0.0.1 - - [01/Jan/2027 19:12:08] \"POST /after/error/pay HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [01/Jan/2027 19:12:07] \"POST /after/error/pay HTTP/1.1\" 200 -\n"}
                state:
                  clock: {start: 1798830727.7580514, length: 0.29056668281555176}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *109
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89987}]], [[{Expiring: 89916}], [{Expiring: 89915}]], [[{Expiring: 89913}], [{Expiring: 89908}]], [[{Expiring: 89907}], [{Expiring: 89905}]], [[{Expiring: 89897}], [{Expiring: 89895}]], [[{Expiring: 89881}], [{Expiring: 89880}]], [[{Expiring: 89835}], [{Expiring: 89834}]], [[{Expiring: 89821}], [{Expiring: 89800}]], [[{Expiring: 89786}], [Absent]]]
            has_references: true
        sources:
          "0":
            was_tried: true
            traces: [[*9, *110]]
            naming_table: []
          "9": *111
        failure: null
  unchecked: []
  independent: []
  aborted: null
