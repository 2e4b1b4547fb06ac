Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [closings, items, orders, seats]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {closings: ["1:state"], items: ["1:id"], orders: ["1:id"], seats: ["1:id", "2:seat"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 3], missed: [0, 0], pending: [0, 21]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &47
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 39f49f56f5e3474197d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "39f49f56f5e3474197dc20bbc33ce4a9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &4 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 39f49f56f5e3474197d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "39f49f56f5e3474197dc20bbc33ce4a9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f6ccfae7a99b4e23b00\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f6ccfae7a99b4e23b009a2de7258eb1d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: &5 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["2", "2"]]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f6ccfae7a99b4e23b00\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f6ccfae7a99b4e23b009a2de7258eb1d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &38 [{id: &10 {actor: A, label: 477276365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &11 {actor: A, label: 776902997, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &71 [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &6 {actor: B, label: 477276365, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &7 {actor: B, label: 776902997, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &26 [&15 {slot: A, request: 'GET /discarded_grant?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"waited\":false}\n"}, &14 {slot: B, request: 'GET /discarded_grant?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"waited\":false}\n"}]
        endings: &16 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"waited\":false}\n", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798800548.7672377, length: 0.341123104095459}
          changes: &17
          - table: &3 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "2"]
            count: 1
          - &39
            table: *3
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [13410, 16710, 19977, 28609, 33509, 33793, 33979, 37765, 38165, 39225, 39829, 39955, 40735, 41099, 41527, 41761, 42247, 42397, 44023, 44305, 44877, 45181]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f5b4f7918a5746bfbdd\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f5b4f7918a5746bfbdd9d031f37991fa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f5b4f7918a5746bfbdd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f5b4f7918a5746bfbdd9d031f37991fa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence a1cd19f1e7fa4f5f97f\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'a1cd19f1e7fa4f5f97f5a802b1e34794'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *5, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a1cd19f1e7fa4f5f97f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a1cd19f1e7fa4f5f97f5a802b1e34794'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &33
        - &44 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &34 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798800549.1476493, length: 0.27114248275756836}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence d3c794e416674892a07\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'd3c794e416674892a07373ad20d552d7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d3c794e416674892a07\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd3c794e416674892a07373ad20d552d7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence adb6a689b6cb4c72812\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'adb6a689b6cb4c72812aee48b4f01486'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item adb6a689b6cb4c72812\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'adb6a689b6cb4c72812aee48b4f01486'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798800549.4740083, length: 0.30101919174194336}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &48
        Reference:
          plan: *27
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 4cfa296b4d4f48f4925\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "4cfa296b4d4f48f49257cf34564ac356"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4cfa296b4d4f48f4925\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4cfa296b4d4f48f49257cf34564ac356"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 841589be58bd477cac4\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "841589be58bd477cac44d9803b10ae92"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 841589be58bd477cac4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "841589be58bd477cac44d9803b10ae92"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *16
          logs: {}
          state:
            clock: {start: 1798800550.203876, length: 0.13678407669067383}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 3fb091e184ce4d2bb85\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "3fb091e184ce4d2bb85d458319f31eb0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - &35 {slot: B, statement: &36 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f68785072f154b528d5\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f68785072f154b528d599725d3831050'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *35
            - *35
            - *35
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3fb091e184ce4d2bb85\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3fb091e184ce4d2bb85d458319f31eb0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &37 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f68785072f154b528d5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f68785072f154b528d599725d3831050'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: &42 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["3", "3"]]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - *37
            events: &55 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &56
            - *38
            - &59 [&63 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: {actor: B, label: 477276365, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: B, label: 477276365, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: B, label: 477276365, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [&66 {id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: B, label: 477276365, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [&68 {id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: {actor: B, label: 477276365, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [&67 {id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: {actor: B, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &57 [*15, {slot: B, request: 'GET /discarded_grant?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"waited\":true}\n"}]
            endings: &58 {A: *2, B: &45 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"waited\":true}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798800549.8287065, length: 0.3409304618835449}
              changes: &46
              - table: *3
                row: ["2", "3", "3"]
                count: 1
              - *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 0e02783c0f7548f7889\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "0e02783c0f7548f7889b8f47137d170f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - &40 {slot: A, statement: &41 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 3e8acee2950945d69f1\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "3e8acee2950945d69f189d1103557367"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *40
            - *40
            - {slot: A, statement: *41, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0e02783c0f7548f7889\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0e02783c0f7548f7889b8f47137d170f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &43 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3e8acee2950945d69f1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3e8acee2950945d69f189d1103557367"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *41, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *42, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *43
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *44
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: {actor: A, label: 477276365, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 477276365, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 477276365, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 477276365, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: {actor: A, label: 477276365, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: {actor: A, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: [*14, {slot: A, request: 'GET /discarded_grant?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"waited\":true}\n"}]
            endings: {A: *45, B: *2}
            logs: {}
            state:
              clock: {start: 1798800551.1118295, length: 0.39543819427490234}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *47
        order_varies: false
        entries:
        - *48
        - Reference:
            plan: {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f90c69c722554d9998e\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f90c69c722554d9998efc1e5b23389fa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f90c69c722554d9998e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f90c69c722554d9998efc1e5b23389fa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
            trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
            reached: 0
            exchanges: [*14]
            endings: {B: *2}
            logs: {}
            state:
              clock: {start: 1798800555.6033564, length: 0.3558664321899414}
              changes:
              - table: *3
                row: ["2", "4", "1"]
                count: 1
              - *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *19, conditions: &49 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 6d0127086a0e41d0bce\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "6d0127086a0e41d0bce427ba5a12421f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d0127086a0e41d0bce\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d0127086a0e41d0bce427ba5a12421f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 64a13b8cda1048e792d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "64a13b8cda1048e792deb9c62e0bad6d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 64a13b8cda1048e792d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "64a13b8cda1048e792deb9c62e0bad6d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798800553.318865, length: 0.33089518547058105}
                  changes: *17
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 29999}]], [[{Expiring: 29972}], [{Expiring: 29961}]], [[{Expiring: 29960}], [{Expiring: 29959}]], [[{Expiring: 29948}], [Absent]], [[Absent], [{Expiring: 29993}]], [[{Expiring: 29936}], [{Expiring: 29927}]], [[{Expiring: 29922}], [{Expiring: 29921}]], [[{Expiring: 29916}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c5caa842d54643ac8a8\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c5caa842d54643ac8a858ca2df72913a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - &51 {slot: B, statement: &52 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence ac9f5205fcd4498f9e5\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'ac9f5205fcd4498f9e5822b883166ee4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *51
                - *51
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c5caa842d54643ac8a8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c5caa842d54643ac8a858ca2df72913a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ac9f5205fcd4498f9e5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ac9f5205fcd4498f9e5822b883166ee4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *23
                - *54
                events: *55
                trace: *56
                reached: 1
                exchanges: *57
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798800553.6657119, length: 0.5481903553009033}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states:
                  - [[Absent], [{Expiring: 29996}]]
                  - [[{Expiring: 29883}], [{Expiring: 29880}]]
                  - [[{Expiring: 29854}], [{Expiring: 29851}]]
                  - [[{Expiring: 29824}], [{Expiring: 29814}]]
                  - [[{Expiring: 29791}], [{Expiring: 29788}]]
                  - [[{Expiring: 29764}], [{Expiring: 29753}]]
                  - [[{Expiring: 29745}], [{Expiring: 29743}]]
                  - [[{Expiring: 29737}], [Absent]]
                  - [[Absent], [{Expiring: 29992}]]
                  - [[{Expiring: 29985}], [Absent]]
                  - [[Absent], [{Expiring: 29994}]]
                  - [[{Expiring: 29913}], [{Expiring: 29897}]]
                  - [[{Expiring: 29895}], [{Expiring: 29890}]]
                  - [[{Expiring: 29872}], [Absent]]
            has_references: false
          - trial: {plan: *50, conditions: &60 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 043595a0503d4df4952\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "043595a0503d4df49523e364549737bd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 7361b04c30a345e0a5e\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "7361b04c30a345e0a5e5e4078c35ece3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7361b04c30a345e0a5e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7361b04c30a345e0a5e5e4078c35ece3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 043595a0503d4df4952\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "043595a0503d4df49523e364549737bd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *38
                - *59
                - [&64 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&65 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: [{slot: A, request: 'GET /discarded_grant?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}, *14]
                endings: {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *2}
                logs: {}
                state:
                  clock: {start: 1798800554.2429168, length: 0.5162897109985352}
                  changes:
                  - table: *3
                    row: ["2", "4", "2"]
                    count: 1
                  - *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 29999}]], [[Absent], [{Expiring: 29995}]], [[{Expiring: 29926}], [{Expiring: 29908}]], [[{Expiring: 29901}], [{Expiring: 29890}]], [[{Expiring: 29875}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &61 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f281e13d7ae2428f902\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f281e13d7ae2428f90219a07f1fb3d4b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 9b444f7e83a6442f816\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "9b444f7e83a6442f816591b68daa8b53"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f281e13d7ae2428f902\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f281e13d7ae2428f90219a07f1fb3d4b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9b444f7e83a6442f816\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9b444f7e83a6442f816591b68daa8b53"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *62
                - [*63, 3]
                - [*64, 4]
                - [*65, 2]
                - [*66, 5]
                - [*67, 6]
                - [*68, 7]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798800554.7932403, length: 0.620079517364502}
                  changes: *17
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 29998}]], [[{Expiring: 29947}], [{Expiring: 29933}]], [[Absent], [{Expiring: 29995}]], [[{Expiring: 29876}], [{Expiring: 29859}]], [[{Expiring: 29805}], [{Expiring: 29783}]], [[{Expiring: 29771}], [{Expiring: 29753}]], [[{Expiring: 29711}], [{Expiring: 29695}]], [[{Expiring: 29689}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*11, *7], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 98fa1d6a85ec4e5db44\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "98fa1d6a85ec4e5db44fff5d7a315100"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f13b06cf7b454365a42\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f13b06cf7b454365a4271ced94d6a1b4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 98fa1d6a85ec4e5db44\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "98fa1d6a85ec4e5db44fff5d7a315100"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f13b06cf7b454365a42\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f13b06cf7b454365a4271ced94d6a1b4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *59
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [&72 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [&73 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &74 [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &75 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798800556.0423412, length: 0.4386770725250244}
                  changes: *17
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 29998}]], [[Absent], [{Expiring: 29984}]], [[{Expiring: 29907}], [{Expiring: 29895}]], [[{Expiring: 29886}], [{Expiring: 29883}]], [[{Expiring: 29869}], [{Expiring: 29862}]], [[{Expiring: 29845}], [{Expiring: 29829}]], [[{Expiring: 29825}], [{Expiring: 29816}]], [[{Expiring: 29812}], [Absent]]]
            has_references: false
          - trial: {plan: &70 {order: [A, B], pauses: [*13, *7], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 8c020a48efb646b3ae8\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "8c020a48efb646b3ae8e82068deb1ab9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8c020a48efb646b3ae8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8c020a48efb646b3ae8e82068deb1ab9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 262fc7ac180948d997a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "262fc7ac180948d997a4f8dd019a778a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 262fc7ac180948d997a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "262fc7ac180948d997a4f8dd019a778a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *62
                - *71
                - [*63, 4]
                - [*72, 3]
                - [*73, 5]
                - *74
                - *75
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798800556.550148, length: 0.4177572727203369}
                  changes: *17
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 29990}]], [[{Expiring: 29943}], [{Expiring: 29927}]], [[{Expiring: 29921}], [{Expiring: 29919}]], [[Absent], [{Expiring: 29993}]], [[{Expiring: 29929}], [{Expiring: 29924}]], [[{Expiring: 29903}], [{Expiring: 29889}]], [[{Expiring: 29883}], [{Expiring: 29882}]], [[{Expiring: 29873}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*10, [{file: shop.py, line: 446, function: grant, is_package: false}, {file: shop.py, line: 451, function: discarded_grant, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
