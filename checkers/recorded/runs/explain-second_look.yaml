Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 1], missed: [0, 0], pending: [2, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &71
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 08bafbc5d7a84121993\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "08bafbc5d7a84121993874049ebeadb5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: &1 {Redis: {name: GET, text: GET receipt, arguments: [!bytes 'receipt'], keys: [[GET, !bytes 'receipt']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &3 {Redis: {name: SET, text: SET receipt kept, arguments: [!bytes 'receipt', !bytes 'kept'], keys: [[SET, !bytes 'receipt']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 08bafbc5d7a84121993\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "08bafbc5d7a84121993874049ebeadb5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 983604abe1874cba843\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "983604abe1874cba8433d811e438ea15", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: kept}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 983604abe1874cba843\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "983604abe1874cba8433d811e438ea15"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &20
        - &28 [{id: &7 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [&29 {id: &8 {actor: A, label: 1604610634, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [&30 {id: &22 {actor: A, label: 4285835910, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&31 {id: &9 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&32 {id: &4 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &33 [{id: &5 {actor: B, label: 1604610634, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &34 [{id: &6 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &21 [&11 {slot: A, request: POST /second_look, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &10 {slot: B, request: POST /second_look, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &12 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798830810.8248262, length: 0.42662692070007324}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &13 [{key: [0, !bytes 'receipt'], old: null, new: kept, has_ttl: false}]
          expired_keys: []
          ports: &14 [17347, 17944, 24340, 29470, 33003, 33097, 33151, 34067, 35189, 37279, 37301, 37515, 39143, 39189, 40675, 41563, 41789, 41929, 43071, 43761, 44307, 46531]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cca86526d750480eb39\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cca86526d750480eb3967c066c37f27b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cca86526d750480eb39\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cca86526d750480eb3967c066c37f27b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f1d05847ce364dfe9eb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f1d05847ce364dfe9eb2723877a36c72', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: kept}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f1d05847ce364dfe9eb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f1d05847ce364dfe9eb2723877a36c72'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &41 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [&42 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&43 {id: &62 {actor: B, label: 4285835910, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &47 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &48 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798830811.312997, length: 0.47156572341918945}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b2c4e2fb88c34f69b02\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b2c4e2fb88c34f69b024e0cd7d82fcb2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b2c4e2fb88c34f69b02\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b2c4e2fb88c34f69b024e0cd7d82fcb2'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 53c5360c5402435bab4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "53c5360c5402435bab4e9cdda2e1fe11", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *18
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 53c5360c5402435bab4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "53c5360c5402435bab4e9cdda2e1fe11"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *12
        logs: {}
        state:
          clock: {start: 1798830811.8701053, length: 0.41997289657592773}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &72
        Reference:
          plan: &23 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9edf56fe4f07477ba13\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9edf56fe4f07477ba135ad105efef31d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9edf56fe4f07477ba13\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9edf56fe4f07477ba135ad105efef31d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &25 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &26 [*11]
          endings: &27 {A: *2}
          logs: {}
          state:
            clock: {start: 1798830813.1861744, length: 0.2265310287475586}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &73
        Reference:
          plan: *23
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e9855a3e35bd441c85d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e9855a3e35bd441c85d10abe2db24e8c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e9855a3e35bd441c85d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e9855a3e35bd441c85d10abe2db24e8c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798830813.4817939, length: 0.201155424118042}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &74
        Reference:
          plan: *15
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 29e27b4be8c94d33838\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "29e27b4be8c94d33838f3ff603fc42e1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 29e27b4be8c94d33838\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "29e27b4be8c94d33838f3ff603fc42e1"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock db9085f017064312943\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'db9085f017064312943433875fe579e6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock db9085f017064312943\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'db9085f017064312943433875fe579e6'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *12
          logs: {}
          state:
            clock: {start: 1798830813.7791996, length: 0.28795814514160156}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &75
        Reference:
          plan: *23
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 625dcdb216dc4a98ada\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "625dcdb216dc4a98adaf18cbefd2c0e2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 625dcdb216dc4a98ada\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "625dcdb216dc4a98adaf18cbefd2c0e2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798830814.745448, length: 0.25243711471557617}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &76
        Reference:
          plan: *15
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7cd0ab13183f4e4faa0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7cd0ab13183f4e4faa06268749abbbca", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3c6f175cf32342ad884\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3c6f175cf32342ad8845145d0815a8ad", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7cd0ab13183f4e4faa0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7cd0ab13183f4e4faa06268749abbbca"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3c6f175cf32342ad884\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3c6f175cf32342ad8845145d0815a8ad"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &35 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace: &36
          - *28
          - [*29, 2]
          - [*30, 3]
          - [*31, 4]
          - [*32, 1]
          - *33
          - *34
          reached: 0
          exchanges: *21
          endings: *12
          logs: {}
          state:
            clock: {start: 1798830815.0578222, length: 0.419907808303833}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &77
        Reference:
          plan: *15
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 72675b54279442d4b54\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "72675b54279442d4b54b6fd34a8a646a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 72675b54279442d4b54\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "72675b54279442d4b54b6fd34a8a646a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 345c4d6e2e764b92a8f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "345c4d6e2e764b92a8f0b34da5093f35", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 345c4d6e2e764b92a8f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "345c4d6e2e764b92a8f0b34da5093f35"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *12
          logs: {}
          state:
            clock: {start: 1798830815.5686355, length: 1.473815679550171}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &78
        Reference:
          plan: *15
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8dcb9c3628ba4582a3a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8dcb9c3628ba4582a3a9cb8a60dc179c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3a92adcbbd8b42949c8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3a92adcbbd8b42949c86f528fbc6cf71", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8dcb9c3628ba4582a3a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8dcb9c3628ba4582a3a9cb8a60dc179c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3a92adcbbd8b42949c8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3a92adcbbd8b42949c86f528fbc6cf71"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: *21
          endings: *12
          logs: {}
          state:
            clock: {start: 1798830817.093489, length: 0.32046079635620117}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &79
        Reference:
          plan: *37
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f670cb5155ab4ee6916\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f670cb5155ab4ee6916d3a38834b33db', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f9dc5f6122d44678a51\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f9dc5f6122d44678a51d34fca0ca8d69', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f670cb5155ab4ee6916\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f670cb5155ab4ee6916d3a38834b33db'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f9dc5f6122d44678a51\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f9dc5f6122d44678a51d34fca0ca8d69'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace:
          - *41
          - [*42, 2]
          - [*43, 3]
          - [*44, 4]
          - [*45, 1]
          - *46
          - *47
          reached: 0
          exchanges: *48
          endings: *12
          logs: {}
          state:
            clock: {start: 1798830817.5111353, length: 0.5269100666046143}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 617e2429fed54db8bb0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "617e2429fed54db8bb0be011ab341277", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5e6803de17ae40c6b68\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5e6803de17ae40c6b6819fa2638f8c26", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 617e2429fed54db8bb0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "617e2429fed54db8bb0be011ab341277"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &52 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &53
            - *28
            - *49
            - &93 [&57 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &94 [&58 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &97 [&60 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &61 [&59 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &54 [*11, {slot: B, request: POST /second_look, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'try again'}]
            endings: &55 {A: *2, B: &69 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
            logs: {}
            state:
              clock: {start: 1798830812.460909, length: 0.6489124298095703}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *50
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c4730a12777042fbba9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4730a12777042fbba98e9ff41122a9a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock df2a4d35ed7d431cba4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'df2a4d35ed7d431cba4726981efe6ea4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *51
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c4730a12777042fbba9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c4730a12777042fbba98e9ff41122a9a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *52
            trace: *53
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798830818.117147, length: 0.5056760311126709}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 70f056e1322c4bc1afd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "70f056e1322c4bc1afd81a992858b3e2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 70f056e1322c4bc1afd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "70f056e1322c4bc1afd81a992858b3e2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 834db3d86cf045ae855\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "834db3d86cf045ae8552cc8fc5954df1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *18
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *28
            - *49
            - *56
            - &91 [*57, 4]
            - [*58, 5]
            - [*59, 3]
            reached: 1
            exchanges: [*11, {slot: B, request: POST /second_look, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid before'}]
            endings: {A: *2, B: {has_succeeded: true, exit: {Code: 0}, stdout: paid before, stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798830819.2932842, length: 0.18983793258666992}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &83 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f2b29b065ff8434ab82\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f2b29b065ff8434ab8266ff494732744', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 185c016b51de4b579e3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "185c016b51de4b579e307080142e34a5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *51
            - *17
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f2b29b065ff8434ab82\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f2b29b065ff8434ab8266ff494732744'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &84 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &85
            - *28
            - &86 [*57, 2]
            - &87 [*58, 3]
            - &88 [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*60, 4]
            - *61
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798830819.5994382, length: 0.5013251304626465}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &80
        Reference:
          plan: &63 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 75b605d50f5b4898b59\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "75b605d50f5b4898b5955a23d75c5cff", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 75b605d50f5b4898b59\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "75b605d50f5b4898b5955a23d75c5cff"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &65 [[{id: *4, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *62, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &66 [*10]
          endings: &67 {B: *2}
          logs: {}
          state:
            clock: {start: 1798830820.8940105, length: 0.27193570137023926}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - &81
        Reference:
          plan: *63
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 32f50c56645b45ca917\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "32f50c56645b45ca917bde53a7fb928c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 32f50c56645b45ca917\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "32f50c56645b45ca917bde53a7fb928c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *67
          logs: {}
          state:
            clock: {start: 1798830821.2281392, length: 0.1479661464691162}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *13
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*62], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock babc043154ff4b6b847\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'babc043154ff4b6b847ddfdadb364c0c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9278cc083dd7411b8b4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9278cc083dd7411b8b4d33ade4edc065", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock babc043154ff4b6b847\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'babc043154ff4b6b847ddfdadb364c0c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *41
            - *68
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*10, {slot: A, request: POST /second_look, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'try again'}]
            endings: {A: *69, B: *2}
            logs: {}
            state:
              clock: {start: 1798830820.2285542, length: 0.5803520679473877}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[error, 1, {window_end: 'redis: SET receipt kept', sources: {was_tried: true, traces: [&107 [*7, &70 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 135, function: second_look, is_package: false}]], [*4, *70]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *71
        order_varies: false
        entries:
        - *72
        - *73
        - *74
        - *75
        - *76
        - *77
        - *78
        - *79
        - *80
        - *81
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *15, conditions: &82 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *15
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6dedf24963bb48cbafc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6dedf24963bb48cbafc9fcf79ba801a9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6dedf24963bb48cbafc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6dedf24963bb48cbafc9fcf79ba801a9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f0191ab962bf49c3beb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f0191ab962bf49c3bebfeb72d96e2736', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f0191ab962bf49c3beb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f0191ab962bf49c3bebfeb72d96e2736'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *19
                trace: *20
                reached: 0
                exchanges: *21
                endings: *12
                logs: {}
                state:
                  clock: {start: 1798830823.1574252, length: 0.2886531352996826}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [{Expiring: 89991}]], [[{Expiring: 89983}], [{Expiring: 89975}]], [[{Expiring: 89969}], [{Expiring: 89967}]], [[{Expiring: 89943}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89991}]], [[{Expiring: 89989}], [Absent]]]
            has_references: false
          - trial: {plan: *83, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *83
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d3c23512cc944a799e8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd3c23512cc944a799e8c51d824405b8b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0235b999fddc41c2a03\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0235b999fddc41c2a038966a005674ad", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *17
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d3c23512cc944a799e8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd3c23512cc944a799e8c51d824405b8b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *84
                trace: *85
                reached: 1
                exchanges: *54
                endings: *55
                logs: {}
                state:
                  clock: {start: 1798830823.4609127, length: 0.3878974914550781}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89955}], [{Expiring: 89949}]], [[{Expiring: 89941}], [{Expiring: 89915}]], [[{Expiring: 89900}], [{Expiring: 89895}]], [[{Expiring: 89893}], [{Expiring: 89869}]], [[{Expiring: 89857}], [Absent]]]
            has_references: false
          - trial: {plan: *83, conditions: &89 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *83
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 42f97949464b41fc837\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "42f97949464b41fc83761f90d74797dd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: kept}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 35589fa6848649f1964\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "35589fa6848649f1964e21ffbdc0d9ee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *51
                - &92 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 35589fa6848649f1964\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "35589fa6848649f1964e21ffbdc0d9ee"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 42f97949464b41fc837\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "42f97949464b41fc83761f90d74797dd"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
                trace:
                - *28
                - *86
                - *87
                - [&95 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&96 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *88
                - [*59, 6]
                reached: 1
                exchanges: *21
                endings: *12
                logs: {}
                state:
                  clock: {start: 1798830823.8854408, length: 0.20061063766479492}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 90000}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89984}], [{Expiring: 89983}]], [[{Expiring: 89981}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &90 {order: [A, B], pauses: [*9, *5], swaps_workers: false}, conditions: *89, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4544f07744094f098fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4544f07744094f098feca184e38cdb79", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4544f07744094f098fe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4544f07744094f098feca184e38cdb79"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5462b032303b494fbab\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5462b032303b494fbabdeda27a945db9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5462b032303b494fbab\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5462b032303b494fbabdeda27a945db9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *28
                - *49
                - *56
                - *91
                - [&99 {id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&100 {id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: *21
                endings: *12
                logs: {}
                state:
                  clock: {start: 1798830824.142473, length: 0.29059815406799316}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89980}], [{Expiring: 89978}]], [[{Expiring: 89965}], [{Expiring: 89958}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89976}], [{Expiring: 89975}]], [[{Expiring: 89955}], [{Expiring: 89951}]], [[{Expiring: 89931}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: *89, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6f5cd0763d5b413b802\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6f5cd0763d5b413b802820ebf476b6bc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 97aed6a6be694866902\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "97aed6a6be694866902c838010bf0251", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *51
                - *92
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 97aed6a6be694866902\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "97aed6a6be694866902c838010bf0251"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6f5cd0763d5b413b802\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6f5cd0763d5b413b802820ebf476b6bc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *28
                - *49
                - *93
                - *94
                - [*95, 5]
                - [*96, 6]
                - *97
                - [*59, 7]
                reached: 1
                exchanges: *21
                endings: *12
                logs: {}
                state:
                  clock: {start: 1798830824.4807284, length: 0.14853429794311523}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89993}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89988}], [{Expiring: 89987}]], [[{Expiring: 89986}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &98 {order: [A, B], pauses: [*22, *62], swaps_workers: false}, conditions: *89, is_replay: false}
            run:
              Ok:
                plan: *98
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6c0084968d8f4e4cbc6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6c0084968d8f4e4cbc61e4a06952e247", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 13f0137cc22c4512818\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "13f0137cc22c45128187053d26cee242", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *51
                - *92
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6c0084968d8f4e4cbc6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6c0084968d8f4e4cbc61e4a06952e247"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 13f0137cc22c4512818\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "13f0137cc22c45128187053d26cee242"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *28
                - *49
                - *93
                - *94
                - [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*99, 6]
                - [{id: *62, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*100, 7]
                reached: 2
                exchanges: *21
                endings: *12
                logs: {}
                state:
                  clock: {start: 1798830824.686302, length: 0.44357991218566895}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89980}], [{Expiring: 89973}]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89972}], [{Expiring: 89963}]], [[{Expiring: 89955}], [{Expiring: 89946}]], [[{Expiring: 89934}], [{Expiring: 89922}]], [[{Expiring: 89888}], [{Expiring: 89881}]], [[{Expiring: 89868}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &101 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0d84aeab1d5c4da0925\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0d84aeab1d5c4da09256faa30fb09083", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 16460e2287224cb28d7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "16460e2287224cb28d72032493af3a6d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0d84aeab1d5c4da0925\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0d84aeab1d5c4da09256faa30fb09083"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *52
                trace: *53
                reached: 1
                exchanges: *54
                endings: *55
                logs: {}
                state:
                  clock: {start: 1798830825.4744687, length: 0.4258084297180176}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89980}], [{Expiring: 89977}]], [[{Expiring: 89877}], [{Expiring: 89875}]], [[{Expiring: 89868}], [{Expiring: 89868}]], [[{Expiring: 89848}], [{Expiring: 89836}]], [[{Expiring: 89832}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &102 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8d5c100263bb4d95a63\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8d5c100263bb4d95a634dc97518b5f25", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cdccbc3ba55c4ce9bb6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cdccbc3ba55c4ce9bb6b567eb0b4be3f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8d5c100263bb4d95a63\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8d5c100263bb4d95a634dc97518b5f25"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &103 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
                trace: &104
                - *28
                - *49
                - *93
                - *97
                - [*59, 4]
                reached: 1
                exchanges: &105 [*11, {slot: B, request: POST /second_look, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: *55
                logs:
                  B: "[2027-01-01 19:13:46,182] ERROR in app: Exception on /second_look [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 135, in second_look\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:13:46] \"\e[35m\e[1mPOST /second_look HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830825.963999, length: 0.5075943470001221}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89885}], [{Expiring: 89884}]], [[{Expiring: 89804}], [{Expiring: 89792}]], [[{Expiring: 89781}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &106 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock aaa2908b3b884d0bb20\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'aaa2908b3b884d0bb208315cb5892fe8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d17c76c0e4024fc7b91\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd17c76c0e4024fc7b917621d0c520a69', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock aaa2908b3b884d0bb20\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'aaa2908b3b884d0bb208315cb5892fe8'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *103
                trace: *104
                reached: 1
                exchanges: *105
                endings: *55
                logs:
                  B: "[2027-01-01 19:13:46,611] ERROR in app: Exception on /second_look [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 135, in second_look\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:13:46] \"\e[35m\e[1mPOST /second_look HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830826.498801, length: 0.31576967239379883}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *106
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89996}]], [[{Expiring: 89946}], [{Expiring: 89943}]], [[{Expiring: 89915}], [{Expiring: 89909}]], [[{Expiring: 89906}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [*107], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
