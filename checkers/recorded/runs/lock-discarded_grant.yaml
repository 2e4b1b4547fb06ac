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
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 204d6a7488094bc9ab7\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "204d6a7488094bc9ab791312ae09b06e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &4 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 204d6a7488094bc9ab7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "204d6a7488094bc9ab791312ae09b06e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence d6e8145ad1794a1ab36\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'd6e8145ad1794a1ab3612504edc66be5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: &5 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["2", "2"]]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d6e8145ad1794a1ab36\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd6e8145ad1794a1ab3612504edc66be5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &38 [{id: &10 {actor: A, label: 477276365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &11 {actor: A, label: 776902997, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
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
          clock: {start: 1798831873.877148, length: 0.19245100021362305}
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
          ports: &18 [13732, 17392, 20460, 27998, 33393, 33567, 34117, 35057, 36619, 37681, 38095, 40389, 40719, 40917, 41129, 42099, 42817, 42913, 44469, 44635, 45047, 45791]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence e8d131130b3e4009bfc\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'e8d131130b3e4009bfc394914198b9e4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e8d131130b3e4009bfc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e8d131130b3e4009bfc394914198b9e4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 619d0535ec3246878a4\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "619d0535ec3246878a4777f18a311793"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *5, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 619d0535ec3246878a4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "619d0535ec3246878a4777f18a311793"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831874.083439, length: 0.1536235809326172}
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
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence d51cccc2c08a48c696d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'd51cccc2c08a48c696d9a061b0807320'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d51cccc2c08a48c696d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd51cccc2c08a48c696d9a061b0807320'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c23f4b1def6245fdbc3\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c23f4b1def6245fdbc3ba8ab740608a0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c23f4b1def6245fdbc3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c23f4b1def6245fdbc3ba8ab740608a0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1798831874.2753139, length: 0.1806342601776123}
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
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c7e590697dbe4284853\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c7e590697dbe428485341983664754a9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c7e590697dbe4284853\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c7e590697dbe428485341983664754a9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 6ee8a2e811e747cabae\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "6ee8a2e811e747cabae8490a0b91757b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6ee8a2e811e747cabae\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6ee8a2e811e747cabae8490a0b91757b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *16
          logs: {}
          state:
            clock: {start: 1798831874.9663715, length: 0.41736602783203125}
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
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence b0ad9b2da2f84609994\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'b0ad9b2da2f84609994ef479a549d4e5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - &35 {slot: B, statement: &36 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence df9f49f4e922482c87d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'df9f49f4e922482c87d44521218c0d02'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *35
            - *35
            - *35
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b0ad9b2da2f84609994\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b0ad9b2da2f84609994ef479a549d4e5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &37 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item df9f49f4e922482c87d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'df9f49f4e922482c87d44521218c0d02'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: &42 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["3", "3"]]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - *37
            events: &55 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &56
            - *38
            - &59 [&64 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &79 [{id: {actor: B, label: 477276365, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &80 [{id: {actor: B, label: 477276365, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &81 [{id: {actor: B, label: 477276365, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &84 [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 1]
            - [&85 {id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [&68 {id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &82 {actor: B, label: 477276365, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [&70 {id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: &83 {actor: B, label: 477276365, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [&86 {id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [&69 {id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [&87 {id: {actor: B, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &57 [*15, {slot: B, request: 'GET /discarded_grant?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"waited\":true}\n"}]
            endings: &58 {A: *2, B: &45 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"waited\":true}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798831874.5570388, length: 0.31929540634155273}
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
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c44bf6a04c914d7f96a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c44bf6a04c914d7f96ae096a46e7eb58'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - &40 {slot: A, statement: &41 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 3add1b6421d547adb9a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "3add1b6421d547adb9aee7cdb6670cf4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *40
            - *40
            - {slot: A, statement: *41, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c44bf6a04c914d7f96a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c44bf6a04c914d7f96ae096a46e7eb58'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &43 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3add1b6421d547adb9a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3add1b6421d547adb9aee7cdb6670cf4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798831876.3217156, length: 0.40245485305786133}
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
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 140dcc9fca4f4b0dbc1\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "140dcc9fca4f4b0dbc18157f225b6c31"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 140dcc9fca4f4b0dbc1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "140dcc9fca4f4b0dbc18157f225b6c31"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
            trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
            reached: 0
            exchanges: [*14]
            endings: {B: *2}
            logs: {}
            state:
              clock: {start: 1798831882.0420175, length: 0.26335597038269043}
              changes: &91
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
          denied: [0]
          runs:
          - trial: {plan: *19, conditions: &49 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 16275abd2c284634bb5\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "16275abd2c284634bb5fc34a662b8137"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 16275abd2c284634bb5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "16275abd2c284634bb5fc34a662b8137"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence e896cd68efa743b7a1d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'e896cd68efa743b7a1db32848e2d5600'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e896cd68efa743b7a1d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e896cd68efa743b7a1db32848e2d5600'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798831879.2446873, length: 0.5945124626159668}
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
                  states: [[[Absent], [{Expiring: 29997}]], [[{Expiring: 29893}], [{Expiring: 29881}]], [[{Expiring: 29869}], [{Expiring: 29841}]], [[{Expiring: 29825}], [Absent]], [[Absent], [{Expiring: 29998}]], [[{Expiring: 29911}], [{Expiring: 29904}]], [[{Expiring: 29899}], [{Expiring: 29898}]], [[{Expiring: 29887}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 507d06c878084094a7d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "507d06c878084094a7df0e5546dbc7c6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - &51 {slot: B, statement: &52 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 2f2bb7b5cd06485098d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "2f2bb7b5cd06485098d498215e073a67"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *51
                - *51
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 507d06c878084094a7d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "507d06c878084094a7df0e5546dbc7c6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2f2bb7b5cd06485098d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2f2bb7b5cd06485098d498215e073a67"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831879.8625102, length: 0.9274427890777588}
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
                  - [[Absent], [{Expiring: 29998}]]
                  - [[{Expiring: 29897}], [{Expiring: 29895}]]
                  - [[{Expiring: 29869}], [{Expiring: 29856}]]
                  - [[{Expiring: 29832}], [{Expiring: 29830}]]
                  - [[{Expiring: 29805}], [{Expiring: 29803}]]
                  - [[{Expiring: 29777}], [{Expiring: 29758}]]
                  - [[{Expiring: 29753}], [{Expiring: 29744}]]
                  - [[{Expiring: 29711}], [Absent]]
                  - [[Absent], [{Expiring: 29959}]]
                  - [[{Expiring: 29939}], [Absent]]
                  - [[Absent], [{Expiring: 29989}]]
                  - [[{Expiring: 29863}], [{Expiring: 29849}]]
                  - [[{Expiring: 29817}], [{Expiring: 29797}]]
                  - [[{Expiring: 29786}], [Absent]]
            has_references: false
          - trial: {plan: *50, conditions: &60 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 6a8121cd5ca74671b93\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "6a8121cd5ca74671b931db9f35b4c164"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence a18de928de884ef7bb0\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'a18de928de884ef7bb01be34e3be5bfe'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a18de928de884ef7bb0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a18de928de884ef7bb01be34e3be5bfe'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6a8121cd5ca74671b93\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6a8121cd5ca74671b931db9f35b4c164"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *38
                - *59
                - [&66 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - &89 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&67 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                - [&90 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: [{slot: A, request: 'GET /discarded_grant?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}, *14]
                endings: {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *2}
                logs: {}
                state:
                  clock: {start: 1798831880.892842, length: 0.3932373523712158}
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
                  states: [[[Absent], [{Expiring: 29999}]], [[Absent], [{Expiring: 30000}]], [[{Expiring: 29966}], [{Expiring: 29962}]], [[{Expiring: 29961}], [{Expiring: 29961}]], [[{Expiring: 29954}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &61 {order: [A, B], pauses: [*13, *7], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 082a4486fd7d4cb1af6\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "082a4486fd7d4cb1af6b059fc1f18fde"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 082a4486fd7d4cb1af6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "082a4486fd7d4cb1af6b059fc1f18fde"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 34543242595641b1a98\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "34543242595641b1a98be6f44b46e63a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 34543242595641b1a98\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "34543242595641b1a98be6f44b46e63a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *62
                - *63
                - [*64, 4]
                - [&72 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&73 {id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - &74 [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &75 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798831881.3061967, length: 0.3224482536315918}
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
                  states: [[[Absent], [{Expiring: 29999}]], [[{Expiring: 29946}], [{Expiring: 29931}]], [[{Expiring: 29923}], [{Expiring: 29904}]], [[Absent], [{Expiring: 29993}]], [[{Expiring: 29943}], [{Expiring: 29941}]], [[{Expiring: 29930}], [{Expiring: 29921}]], [[{Expiring: 29918}], [{Expiring: 29916}]], [[{Expiring: 29911}], [Absent]]]
            has_references: false
          - trial: {plan: &65 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence dc1cfcd020c14ddcbbf\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'dc1cfcd020c14ddcbbf85b418d7b03dd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 409037479ef549509d5\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "409037479ef549509d58b51e4af172f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dc1cfcd020c14ddcbbf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dc1cfcd020c14ddcbbf85b418d7b03dd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 409037479ef549509d5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "409037479ef549509d58b51e4af172f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *62
                - [*64, 3]
                - [*66, 4]
                - [*67, 2]
                - [*68, 5]
                - [*69, 6]
                - [*70, 7]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798831881.6537864, length: 0.31983375549316406}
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
                  states: [[[Absent], [{Expiring: 29999}]], [[{Expiring: 29952}], [{Expiring: 29945}]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29944}], [{Expiring: 29925}]], [[{Expiring: 29896}], [{Expiring: 29893}]], [[{Expiring: 29887}], [{Expiring: 29882}]], [[{Expiring: 29870}], [{Expiring: 29864}]], [[{Expiring: 29845}], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*11, *7], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 0ffdc86f1fbe44e8ac2\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "0ffdc86f1fbe44e8ac2b99d451717824"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 4a63665286d945d7ac7\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "4a63665286d945d7ac73608dca73e2f0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0ffdc86f1fbe44e8ac2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0ffdc86f1fbe44e8ac2b99d451717824"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a63665286d945d7ac7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a63665286d945d7ac73608dca73e2f0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *38
                - *59
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [*72, 5]
                - [*73, 3]
                - *74
                - *75
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1798831882.4724488, length: 0.7630066871643066}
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
                  states: [[[Absent], [{Expiring: 29996}]], [[Absent], [{Expiring: 29991}]], [[{Expiring: 29872}], [{Expiring: 29844}]], [[{Expiring: 29820}], [{Expiring: 29819}]], [[{Expiring: 29804}], [{Expiring: 29760}]], [[{Expiring: 29736}], [{Expiring: 29719}]], [[{Expiring: 29712}], [{Expiring: 29712}]], [[{Expiring: 29706}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &88 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c60a1c1fea334a17ae3\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c60a1c1fea334a17ae3df305d6f8f858'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - &76 {slot: B, statement: &77 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence cb82b388281c4879965\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'cb82b388281c4879965d12ad6e2b8696'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - *76
                - {slot: B, statement: *77, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c60a1c1fea334a17ae3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c60a1c1fea334a17ae3df305d6f8f858'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &78 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cb82b388281c4879965\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cb82b388281c4879965d12ad6e2b8696'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *77, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *23
                - *78
                events:
                - {Answered: 0}
                - {Paused: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Answered: 56}
                - {Answered: 57}
                - {Answered: 58}
                - {Answered: 59}
                - {Answered: 60}
                - {Answered: 61}
                - {Answered: 62}
                - {Answered: 63}
                - {Answered: 64}
                - {Answered: 65}
                - {Answered: 66}
                - {Answered: 67}
                - {Answered: 68}
                - {Answered: 69}
                - {Answered: 70}
                - {Answered: 71}
                - {Answered: 72}
                - {Answered: 73}
                - {Answered: 74}
                - {Answered: 75}
                - {Answered: 76}
                - {Answered: 77}
                - {Answered: 78}
                - {Answered: 79}
                - {Answered: 80}
                - {Answered: 81}
                - {Answered: 82}
                - {Answered: 83}
                - {Answered: 84}
                - {Answered: 85}
                - {Answered: 86}
                - {Answered: 87}
                - {Answered: 88}
                - {Answered: 89}
                - {Answered: 90}
                - {Answered: 91}
                - {Answered: 92}
                - {Answered: 93}
                - {Answered: 94}
                - {Answered: 95}
                - {Answered: 96}
                - {Answered: 97}
                - {Answered: 98}
                - {Answered: 99}
                - {Answered: 100}
                - {Answered: 101}
                - {Answered: 102}
                - {Answered: 103}
                - {Answered: 104}
                - {Answered: 105}
                - {Answered: 106}
                - {Answered: 107}
                - {Answered: 108}
                - {Answered: 109}
                - {Answered: 110}
                - {Answered: 111}
                - {Answered: 112}
                - {Answered: 113}
                - {Answered: 114}
                - {Answered: 115}
                - {Answered: 116}
                - {Answered: 117}
                - {Answered: 118}
                - {Answered: 119}
                - {Answered: 120}
                - {Answered: 121}
                - {Polled: B}
                - {Answered: 1}
                - {Answered: 123}
                - {Answered: 124}
                - {Ended: A}
                - {Answered: 122}
                - {Answered: 125}
                - {Answered: 126}
                - {Answered: 127}
                - {Answered: 128}
                - {Answered: 129}
                - {Ended: B}
                trace:
                - *38
                - *59
                - *79
                - *80
                - *81
                - [{id: *82, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *83, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 477276365, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 477276365, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 477276365, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 477276365, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 477276365, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 477276365, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 477276365, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 477276365, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 477276365, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 477276365, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 477276365, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 477276365, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 477276365, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 477276365, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 477276365, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 477276365, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 477276365, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 477276365, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 477276365, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 477276365, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 477276365, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 477276365, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 477276365, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 477276365, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 477276365, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 477276365, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 477276365, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 477276365, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 477276365, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 477276365, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 477276365, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 477276365, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 477276365, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 477276365, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 477276365, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 477276365, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 477276365, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 477276365, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 477276365, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 477276365, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 477276365, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 477276365, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 477276365, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 477276365, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 51]
                - [{id: {actor: B, label: 477276365, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 52]
                - [{id: {actor: B, label: 477276365, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 53]
                - [{id: {actor: B, label: 477276365, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 54]
                - [{id: {actor: B, label: 477276365, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 55]
                - [{id: {actor: B, label: 477276365, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 56]
                - [{id: {actor: B, label: 477276365, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 57]
                - [{id: {actor: B, label: 477276365, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 58]
                - [{id: {actor: B, label: 477276365, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 59]
                - [{id: {actor: B, label: 477276365, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 60]
                - [{id: {actor: B, label: 477276365, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 61]
                - [{id: {actor: B, label: 477276365, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 62]
                - [{id: {actor: B, label: 477276365, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 63]
                - [{id: {actor: B, label: 477276365, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: false}, 64]
                - [{id: {actor: B, label: 477276365, occurrence: 63}, position: 1, pauses_before: 1, is_uncontended: false}, 65]
                - [{id: {actor: B, label: 477276365, occurrence: 64}, position: 1, pauses_before: 1, is_uncontended: false}, 66]
                - [{id: {actor: B, label: 477276365, occurrence: 65}, position: 1, pauses_before: 1, is_uncontended: false}, 67]
                - [{id: {actor: B, label: 477276365, occurrence: 66}, position: 1, pauses_before: 1, is_uncontended: false}, 68]
                - [{id: {actor: B, label: 477276365, occurrence: 67}, position: 1, pauses_before: 1, is_uncontended: false}, 69]
                - [{id: {actor: B, label: 477276365, occurrence: 68}, position: 1, pauses_before: 1, is_uncontended: false}, 70]
                - [{id: {actor: B, label: 477276365, occurrence: 69}, position: 1, pauses_before: 1, is_uncontended: false}, 71]
                - [{id: {actor: B, label: 477276365, occurrence: 70}, position: 1, pauses_before: 1, is_uncontended: false}, 72]
                - [{id: {actor: B, label: 477276365, occurrence: 71}, position: 1, pauses_before: 1, is_uncontended: false}, 73]
                - [{id: {actor: B, label: 477276365, occurrence: 72}, position: 1, pauses_before: 1, is_uncontended: false}, 74]
                - [{id: {actor: B, label: 477276365, occurrence: 73}, position: 1, pauses_before: 1, is_uncontended: false}, 75]
                - [{id: {actor: B, label: 477276365, occurrence: 74}, position: 1, pauses_before: 1, is_uncontended: false}, 76]
                - [{id: {actor: B, label: 477276365, occurrence: 75}, position: 1, pauses_before: 1, is_uncontended: false}, 77]
                - [{id: {actor: B, label: 477276365, occurrence: 76}, position: 1, pauses_before: 1, is_uncontended: false}, 78]
                - [{id: {actor: B, label: 477276365, occurrence: 77}, position: 1, pauses_before: 1, is_uncontended: false}, 79]
                - [{id: {actor: B, label: 477276365, occurrence: 78}, position: 1, pauses_before: 1, is_uncontended: false}, 80]
                - [{id: {actor: B, label: 477276365, occurrence: 79}, position: 1, pauses_before: 1, is_uncontended: false}, 81]
                - [{id: {actor: B, label: 477276365, occurrence: 80}, position: 1, pauses_before: 1, is_uncontended: false}, 82]
                - [{id: {actor: B, label: 477276365, occurrence: 81}, position: 1, pauses_before: 1, is_uncontended: false}, 83]
                - [{id: {actor: B, label: 477276365, occurrence: 82}, position: 1, pauses_before: 1, is_uncontended: false}, 84]
                - [{id: {actor: B, label: 477276365, occurrence: 83}, position: 1, pauses_before: 1, is_uncontended: false}, 85]
                - [{id: {actor: B, label: 477276365, occurrence: 84}, position: 1, pauses_before: 1, is_uncontended: false}, 86]
                - [{id: {actor: B, label: 477276365, occurrence: 85}, position: 1, pauses_before: 1, is_uncontended: false}, 87]
                - [{id: {actor: B, label: 477276365, occurrence: 86}, position: 1, pauses_before: 1, is_uncontended: false}, 88]
                - [{id: {actor: B, label: 477276365, occurrence: 87}, position: 1, pauses_before: 1, is_uncontended: false}, 89]
                - [{id: {actor: B, label: 477276365, occurrence: 88}, position: 1, pauses_before: 1, is_uncontended: false}, 90]
                - [{id: {actor: B, label: 477276365, occurrence: 89}, position: 1, pauses_before: 1, is_uncontended: false}, 91]
                - [{id: {actor: B, label: 477276365, occurrence: 90}, position: 1, pauses_before: 1, is_uncontended: false}, 92]
                - [{id: {actor: B, label: 477276365, occurrence: 91}, position: 1, pauses_before: 1, is_uncontended: false}, 93]
                - [{id: {actor: B, label: 477276365, occurrence: 92}, position: 1, pauses_before: 1, is_uncontended: false}, 94]
                - [{id: {actor: B, label: 477276365, occurrence: 93}, position: 1, pauses_before: 1, is_uncontended: false}, 95]
                - [{id: {actor: B, label: 477276365, occurrence: 94}, position: 1, pauses_before: 1, is_uncontended: false}, 96]
                - [{id: {actor: B, label: 477276365, occurrence: 95}, position: 1, pauses_before: 1, is_uncontended: false}, 97]
                - [{id: {actor: B, label: 477276365, occurrence: 96}, position: 1, pauses_before: 1, is_uncontended: false}, 98]
                - [{id: {actor: B, label: 477276365, occurrence: 97}, position: 1, pauses_before: 1, is_uncontended: false}, 99]
                - [{id: {actor: B, label: 477276365, occurrence: 98}, position: 1, pauses_before: 1, is_uncontended: false}, 100]
                - [{id: {actor: B, label: 477276365, occurrence: 99}, position: 1, pauses_before: 1, is_uncontended: false}, 101]
                - [{id: {actor: B, label: 477276365, occurrence: 100}, position: 1, pauses_before: 1, is_uncontended: false}, 102]
                - [{id: {actor: B, label: 477276365, occurrence: 101}, position: 1, pauses_before: 1, is_uncontended: false}, 103]
                - [{id: {actor: B, label: 477276365, occurrence: 102}, position: 1, pauses_before: 1, is_uncontended: false}, 104]
                - [{id: {actor: B, label: 477276365, occurrence: 103}, position: 1, pauses_before: 1, is_uncontended: false}, 105]
                - [{id: {actor: B, label: 477276365, occurrence: 104}, position: 1, pauses_before: 1, is_uncontended: false}, 106]
                - [{id: {actor: B, label: 477276365, occurrence: 105}, position: 1, pauses_before: 1, is_uncontended: false}, 107]
                - [{id: {actor: B, label: 477276365, occurrence: 106}, position: 1, pauses_before: 1, is_uncontended: false}, 108]
                - [{id: {actor: B, label: 477276365, occurrence: 107}, position: 1, pauses_before: 1, is_uncontended: false}, 109]
                - [{id: {actor: B, label: 477276365, occurrence: 108}, position: 1, pauses_before: 1, is_uncontended: false}, 110]
                - [{id: {actor: B, label: 477276365, occurrence: 109}, position: 1, pauses_before: 1, is_uncontended: false}, 111]
                - [{id: {actor: B, label: 477276365, occurrence: 110}, position: 1, pauses_before: 1, is_uncontended: false}, 112]
                - [{id: {actor: B, label: 477276365, occurrence: 111}, position: 1, pauses_before: 1, is_uncontended: false}, 113]
                - [{id: {actor: B, label: 477276365, occurrence: 112}, position: 1, pauses_before: 1, is_uncontended: false}, 114]
                - [{id: {actor: B, label: 477276365, occurrence: 113}, position: 1, pauses_before: 1, is_uncontended: false}, 115]
                - [{id: {actor: B, label: 477276365, occurrence: 114}, position: 1, pauses_before: 1, is_uncontended: false}, 116]
                - [{id: {actor: B, label: 477276365, occurrence: 115}, position: 1, pauses_before: 1, is_uncontended: false}, 117]
                - [{id: {actor: B, label: 477276365, occurrence: 116}, position: 1, pauses_before: 1, is_uncontended: false}, 118]
                - [{id: {actor: B, label: 477276365, occurrence: 117}, position: 1, pauses_before: 1, is_uncontended: false}, 119]
                - [{id: {actor: B, label: 477276365, occurrence: 118}, position: 1, pauses_before: 1, is_uncontended: false}, 120]
                - [{id: {actor: B, label: 477276365, occurrence: 119}, position: 1, pauses_before: 1, is_uncontended: false}, 121]
                - *84
                - [*85, 123]
                - [*68, 124]
                - [{id: {actor: B, label: 477276365, occurrence: 120}, position: 1, pauses_before: 1, is_uncontended: true}, 122]
                - [*70, 125]
                - [{id: {actor: B, label: 477276365, occurrence: 121}, position: 1, pauses_before: 1, is_uncontended: true}, 126]
                - [*86, 127]
                - [*69, 128]
                - [*87, 129]
                reached: 1
                exchanges: *57
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798831883.4149036, length: 6.289239168167114}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *88
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29885}], [{Expiring: 29882}]]
                  - [[{Expiring: 29837}], [{Expiring: 29833}]]
                  - [[{Expiring: 29801}], [{Expiring: 29798}]]
                  - [[{Expiring: 29763}], [{Expiring: 29746}]]
                  - [[{Expiring: 29706}], [{Expiring: 29704}]]
                  - [[{Expiring: 29657}], [{Expiring: 29653}]]
                  - [[{Expiring: 29589}], [{Expiring: 29582}]]
                  - [[{Expiring: 29541}], [{Expiring: 29538}]]
                  - [[{Expiring: 29484}], [{Expiring: 29477}]]
                  - [[{Expiring: 29438}], [{Expiring: 29436}]]
                  - [[{Expiring: 29375}], [{Expiring: 29373}]]
                  - [[{Expiring: 29338}], [{Expiring: 29334}]]
                  - [[{Expiring: 29299}], [{Expiring: 29296}]]
                  - [[{Expiring: 29256}], [{Expiring: 29254}]]
                  - [[{Expiring: 29218}], [{Expiring: 29218}]]
                  - [[{Expiring: 29180}], [{Expiring: 29175}]]
                  - [[{Expiring: 29137}], [{Expiring: 29128}]]
                  - [[{Expiring: 29068}], [{Expiring: 29057}]]
                  - [[{Expiring: 29017}], [{Expiring: 29014}]]
                  - [[{Expiring: 28980}], [{Expiring: 28976}]]
                  - [[{Expiring: 28938}], [{Expiring: 28933}]]
                  - [[{Expiring: 28878}], [{Expiring: 28876}]]
                  - [[{Expiring: 28839}], [{Expiring: 28834}]]
                  - [[{Expiring: 28796}], [{Expiring: 28795}]]
                  - [[{Expiring: 28759}], [{Expiring: 28743}]]
                  - [[{Expiring: 28695}], [{Expiring: 28687}]]
                  - [[{Expiring: 28651}], [{Expiring: 28641}]]
                  - [[{Expiring: 28600}], [{Expiring: 28599}]]
                  - [[{Expiring: 28562}], [{Expiring: 28560}]]
                  - [[{Expiring: 28497}], [{Expiring: 28493}]]
                  - [[{Expiring: 28458}], [{Expiring: 28455}]]
                  - [[{Expiring: 28412}], [{Expiring: 28378}]]
                  - [[{Expiring: 28327}], [{Expiring: 28297}]]
                  - [[{Expiring: 28252}], [{Expiring: 28249}]]
                  - [[{Expiring: 28178}], [{Expiring: 28176}]]
                  - [[{Expiring: 28130}], [{Expiring: 28127}]]
                  - [[{Expiring: 28091}], [{Expiring: 28086}]]
                  - [[{Expiring: 28023}], [{Expiring: 28018}]]
                  - [[{Expiring: 27972}], [{Expiring: 27965}]]
                  - [[{Expiring: 27918}], [{Expiring: 27917}]]
                  - [[{Expiring: 27882}], [{Expiring: 27870}]]
                  - [[{Expiring: 27822}], [{Expiring: 27817}]]
                  - [[{Expiring: 27770}], [{Expiring: 27764}]]
                  - [[{Expiring: 27710}], [{Expiring: 27705}]]
                  - [[{Expiring: 27650}], [{Expiring: 27643}]]
                  - [[{Expiring: 27599}], [{Expiring: 27598}]]
                  - [[{Expiring: 27554}], [{Expiring: 27541}]]
                  - [[{Expiring: 27487}], [{Expiring: 27486}]]
                  - [[{Expiring: 27453}], [{Expiring: 27450}]]
                  - [[{Expiring: 27414}], [{Expiring: 27411}]]
                  - [[{Expiring: 27373}], [{Expiring: 27370}]]
                  - [[{Expiring: 27334}], [{Expiring: 27333}]]
                  - [[{Expiring: 27296}], [{Expiring: 27294}]]
                  - [[{Expiring: 27258}], [{Expiring: 27254}]]
                  - [[{Expiring: 27219}], [{Expiring: 27219}]]
                  - [[{Expiring: 27168}], [{Expiring: 27167}]]
                  - [[{Expiring: 27128}], [{Expiring: 27121}]]
                  - [[{Expiring: 27088}], [{Expiring: 27087}]]
                  - [[{Expiring: 27054}], [{Expiring: 27050}]]
                  - [[{Expiring: 27014}], [{Expiring: 27013}]]
                  - [[{Expiring: 26974}], [{Expiring: 26970}]]
                  - [[{Expiring: 26935}], [{Expiring: 26933}]]
                  - [[{Expiring: 26883}], [{Expiring: 26881}]]
                  - [[{Expiring: 26819}], [{Expiring: 26790}]]
                  - [[{Expiring: 26748}], [{Expiring: 26730}]]
                  - [[{Expiring: 26690}], [{Expiring: 26689}]]
                  - [[{Expiring: 26646}], [{Expiring: 26629}]]
                  - [[{Expiring: 26583}], [{Expiring: 26581}]]
                  - [[{Expiring: 26546}], [{Expiring: 26538}]]
                  - [[{Expiring: 26501}], [{Expiring: 26500}]]
                  - [[{Expiring: 26467}], [{Expiring: 26466}]]
                  - [[{Expiring: 26428}], [{Expiring: 26427}]]
                  - [[{Expiring: 26390}], [{Expiring: 26389}]]
                  - [[{Expiring: 26353}], [{Expiring: 26346}]]
                  - [[{Expiring: 26310}], [{Expiring: 26301}]]
                  - [[{Expiring: 26265}], [{Expiring: 26260}]]
                  - [[{Expiring: 26221}], [{Expiring: 26220}]]
                  - [[{Expiring: 26159}], [{Expiring: 26156}]]
                  - [[{Expiring: 26086}], [{Expiring: 26085}]]
                  - [[{Expiring: 26052}], [{Expiring: 26046}]]
                  - [[{Expiring: 25990}], [{Expiring: 25989}]]
                  - [[{Expiring: 25956}], [{Expiring: 25950}]]
                  - [[{Expiring: 25911}], [{Expiring: 25905}]]
                  - [[{Expiring: 25870}], [{Expiring: 25868}]]
                  - [[{Expiring: 25833}], [{Expiring: 25801}]]
                  - [[{Expiring: 25746}], [{Expiring: 25691}]]
                  - [[{Expiring: 25618}], [{Expiring: 25554}]]
                  - [[{Expiring: 25515}], [{Expiring: 25510}]]
                  - [[{Expiring: 25471}], [{Expiring: 25466}]]
                  - [[{Expiring: 25433}], [{Expiring: 25432}]]
                  - [[{Expiring: 25399}], [{Expiring: 25398}]]
                  - [[{Expiring: 25364}], [{Expiring: 25363}]]
                  - [[{Expiring: 25317}], [{Expiring: 25316}]]
                  - [[{Expiring: 25282}], [{Expiring: 25280}]]
                  - [[{Expiring: 25234}], [{Expiring: 25222}]]
                  - [[{Expiring: 25188}], [{Expiring: 25177}]]
                  - [[{Expiring: 25116}], [{Expiring: 25106}]]
                  - [[{Expiring: 25069}], [{Expiring: 25068}]]
                  - [[{Expiring: 25025}], [{Expiring: 25020}]]
                  - [[{Expiring: 24987}], [{Expiring: 24984}]]
                  - [[{Expiring: 24950}], [{Expiring: 24937}]]
                  - [[{Expiring: 24885}], [{Expiring: 24884}]]
                  - [[{Expiring: 24843}], [{Expiring: 24836}]]
                  - [[{Expiring: 24801}], [{Expiring: 24800}]]
                  - [[{Expiring: 24757}], [{Expiring: 24746}]]
                  - [[{Expiring: 24684}], [{Expiring: 24665}]]
                  - [[{Expiring: 24622}], [{Expiring: 24598}]]
                  - [[{Expiring: 24562}], [{Expiring: 24551}]]
                  - [[{Expiring: 24514}], [{Expiring: 24494}]]
                  - [[{Expiring: 24450}], [{Expiring: 24449}]]
                  - [[{Expiring: 24410}], [{Expiring: 24409}]]
                  - [[{Expiring: 24370}], [{Expiring: 24363}]]
                  - [[{Expiring: 24328}], [{Expiring: 24326}]]
                  - [[{Expiring: 24277}], [{Expiring: 24256}]]
                  - [[{Expiring: 24196}], [{Expiring: 24182}]]
                  - [[{Expiring: 24142}], [{Expiring: 24141}]]
                  - [[{Expiring: 24087}], [{Expiring: 24073}]]
                  - [[{Expiring: 24033}], [{Expiring: 24025}]]
                  - [[{Expiring: 23981}], [{Expiring: 23978}]]
                  - [[{Expiring: 23930}], [{Expiring: 23910}]]
                  - [[{Expiring: 23887}], [{Expiring: 23882}]]
                  - [[{Expiring: 23876}], [{Expiring: 23874}]]
                  - [[{Expiring: 23869}], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29997}], [Absent]]
                  - [[Absent], [{Expiring: 29999}]]
                  - [[{Expiring: 29968}], [{Expiring: 29960}]]
                  - [[{Expiring: 29959}], [{Expiring: 29959}]]
                  - [[{Expiring: 29949}], [Absent]]
            has_references: false
          - trial: {plan: *50, conditions: &92 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence ac3b3babae10440786e\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'ac3b3babae10440786e3bb82be694cfe'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 0ca5ea584fa84c6fb70\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "0ca5ea584fa84c6fb707627703fdd30f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ac3b3babae10440786e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ac3b3babae10440786e3bb82be694cfe'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &93 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace: &94
                - *38
                - *59
                - *89
                - [*67, 3]
                - [*90, 4]
                reached: 1
                exchanges: &95
                - *15
                - slot: B
                  request: GET /discarded_grant?buyer=2
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &96 {A: *2, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:31:30,297] ERROR in app: Exception on /discarded_grant [GET]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 451, in discarded_grant\n    number = grant()\n             ^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 446, in grant\n    while not (number := store.eval(script, 2, KEY, \"shop:fence\", token)):\n                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11223, in eval\n    return self._eval(\"EVAL\", script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11192, in _eval\n    return self.execute_command(command, script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:31:30] \"\e[35m\e[1mGET /discarded_grant?buyer=2 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831889.9372835, length: 0.6611816883087158}
                  changes: *91
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [{Expiring: 29997}]], [[{Expiring: 29802}], [{Expiring: 29802}]], [[{Expiring: 29730}], [{Expiring: 29713}]], [[{Expiring: 29706}], [{Expiring: 29702}]], [[{Expiring: 29691}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence b66d863ff4194a169ac\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'b66d863ff4194a169ac23f64c7e4ad61'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 41cf0cc7be244738a4e\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "41cf0cc7be244738a4ec470704a83c95"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b66d863ff4194a169ac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b66d863ff4194a169ac23f64c7e4ad61'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *93
                trace: *94
                reached: 1
                exchanges: *95
                endings: *96
                logs:
                  B: "[2027-01-01 19:31:30,765] ERROR in app: Exception on /discarded_grant [GET]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 451, in discarded_grant\n    number = grant()\n             ^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 446, in grant\n    while not (number := store.eval(script, 2, KEY, \"shop:fence\", token)):\n                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11223, in eval\n    return self._eval(\"EVAL\", script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11192, in _eval\n    return self.execute_command(command, script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:31:30] \"\e[35m\e[1mGET /discarded_grant?buyer=2 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831890.6280026, length: 0.3577737808227539}
                  changes: *91
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 29998}]], [[{Expiring: 29911}], [{Expiring: 29906}]], [[{Expiring: 29889}], [{Expiring: 29876}]], [[{Expiring: 29871}], [{Expiring: 29869}]], [[{Expiring: 29868}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*10, [{file: shop.py, line: 446, function: grant, is_package: false}, {file: shop.py, line: 451, function: discarded_grant, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
