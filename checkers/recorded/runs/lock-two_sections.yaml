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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 58]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &149
      - plan: &34 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: &1 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence e89dca83ad76454ab8a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'e89dca83ad76454ab8af62984abe8201'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &2 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e89dca83ad76454ab8a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e89dca83ad76454ab8af62984abe8201'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &11 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *2
        - {slot: B, statement: &4 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence abbcd877f2414e5a860\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'abbcd877f2414e5a8604615c127a0e03'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item abbcd877f2414e5a860\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'abbcd877f2414e5a8604615c127a0e03'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &15 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &44
        - &51 [&87 {id: &23 {actor: A, label: 477276365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&88 {id: &24 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [&89 {id: &25 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &54 [&90 {id: &26 {actor: A, label: 477276365, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &234 [&91 {id: &27 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&92 {id: &28 {actor: A, label: 3734284756, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&93 {id: &17 {actor: B, label: 477276365, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &94 [{id: &18 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &95 [{id: &19 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &96 [{id: &20 {actor: B, label: 477276365, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &97 [{id: &21 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &98 [{id: &22 {actor: B, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &45 [&30 {slot: A, request: 'GET /two_sections?buyer=1', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &29 {slot: B, request: 'GET /two_sections?buyer=2', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &31 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798807629.9807248, length: 0.062355756759643555}
          changes: &32
          - table: &8 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &121
            table: *8
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &33 [24650, 25117, 25237, 27111, 32795, 33755, 33907, 34917, 35151, 35187, 35297, 35403, 35963, 36033, 36501, 36615, 38849, 39269, 39871, 40985, 42559, 44667]
          delay_queues: []
          has_unread_keys: false
      - plan: &55 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: &10 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 6af81667c98747529db\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "6af81667c98747529db5eb7374968ecc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6af81667c98747529db\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6af81667c98747529db5eb7374968ecc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: A, statement: &14 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 84a3bec971ed4467889\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "84a3bec971ed44678894f7c840f8b98e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 84a3bec971ed4467889\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "84a3bec971ed44678894f7c840f8b98e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: *15, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &65
        - &137 [&103 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &138 [&104 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &139 [&105 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &140 [&106 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&107 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&108 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&109 {id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &110 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &111 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &112 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &113 [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &114 [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &66 [*29, *30]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798807630.0484858, length: 0.06338334083557129}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - {slot: A, statement: &36 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence df57c49642ad48cfa60\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'df57c49642ad48cfa60ef900c924420f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *35
        - &38 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item df57c49642ad48cfa60\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'df57c49642ad48cfa60ef900c924420f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *36, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *37
        - *38
        - {slot: B, statement: &40 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 772e0b7f25614182ab8\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "772e0b7f25614182ab8222c8254c4922"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *39
        - &42 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 772e0b7f25614182ab8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "772e0b7f25614182ab8222c8254c4922"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *41
        - *42
        events: *43
        trace: *44
        reached: 0
        exchanges: *45
        endings: *31
        logs: {}
        state:
          clock: {start: 1798807630.11707, length: 0.06847119331359863}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &204 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: &46 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c21971952b4a4951bec\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c21971952b4a4951bec164eef5f297e8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - &49 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c21971952b4a4951bec\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c21971952b4a4951bec164eef5f297e8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *46, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - &47 {slot: B, statement: &48 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 7ebe27450e6c4bbdaef\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "7ebe27450e6c4bbdaef7ab59a160376c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *47
            - *47
            - *47
            - *47
            - {slot: B, statement: *48, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - *39
            - &50 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7ebe27450e6c4bbdaef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7ebe27450e6c4bbdaef7ab59a160376c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *48, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *50
            events: &219 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Polled: B}, {Answered: 4}, {Answered: 11}, {Ended: A}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}]
            trace: &220
            - *51
            - *52
            - *53
            - *54
            - &209 [&119 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&120 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&175 {id: {actor: B, label: 477276365, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&176 {id: {actor: B, label: 477276365, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&177 {id: {actor: B, label: 477276365, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&178 {id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &179 [{id: *28, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [&180 {id: {actor: B, label: 477276365, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &181 [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &182 [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &183 [{id: {actor: B, label: 477276365, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &184 [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            - &185 [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 16]
            reached: 1
            exchanges: *45
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807630.2048075, length: 0.16649341583251953}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - &150
        Reference:
          plan: *55
          fault: null
          steps:
          - {slot: B, statement: &57 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 1fc924204f03491fab6\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "1fc924204f03491fab6cd5b8fdaaae85"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *56
          - &59 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1fc924204f03491fab6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1fc924204f03491fab6cd5b8fdaaae85"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *57, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *58
          - *59
          - {slot: A, statement: &61 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence b0f5996b4ae242d7a3a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'b0f5996b4ae242d7a3a58b2ca8e6d74a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *60
          - &63 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b0f5996b4ae242d7a3a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b0f5996b4ae242d7a3a58b2ca8e6d74a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *61, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *62
          - *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807630.6215458, length: 0.05822873115539551}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &151
        Reference:
          plan: *34
          fault: null
          steps:
          - {slot: A, statement: &67 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c736a6749ca34850b7b\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c736a6749ca34850b7b207a8b93bbf7b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - &68 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c736a6749ca34850b7b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c736a6749ca34850b7b207a8b93bbf7b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *67, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *68
          - {slot: B, statement: &69 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 46a534258b964cac85d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "46a534258b964cac85de1145f3dc527b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *39
          - &70 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 46a534258b964cac85d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "46a534258b964cac85de1145f3dc527b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *69, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *70
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807631.2100172, length: 0.05903196334838867}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &152
        Reference:
          plan: *55
          fault: null
          steps:
          - {slot: B, statement: &71 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 28b50403cb7b4854b28\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "28b50403cb7b4854b28427eb0c8fd878"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *56
          - &72 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 28b50403cb7b4854b28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "28b50403cb7b4854b28427eb0c8fd878"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *71, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *58
          - *72
          - {slot: A, statement: &73 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence ab4e38f5a72448a9b1d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'ab4e38f5a72448a9b1d65db4996f6e80'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *60
          - &74 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ab4e38f5a72448a9b1d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ab4e38f5a72448a9b1d65db4996f6e80'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *73, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *62
          - *74
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807631.278395, length: 0.06652164459228516}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &153
        Reference:
          plan: *34
          fault: null
          steps:
          - {slot: A, statement: &75 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 0e369e53242f4ddaa44\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "0e369e53242f4ddaa44b0071f5427623"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - &76 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0e369e53242f4ddaa44\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0e369e53242f4ddaa44b0071f5427623"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *75, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *76
          - {slot: B, statement: &77 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 5afe20c36880426aa20\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "5afe20c36880426aa20a52a6135751f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *39
          - &78 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5afe20c36880426aa20\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5afe20c36880426aa20a52a6135751f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *77, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *78
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807631.3524694, length: 0.0579218864440918}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &154
        Reference:
          plan: *34
          fault: null
          steps:
          - {slot: A, statement: &79 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence acc8e1de0b7d474a9ea\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'acc8e1de0b7d474a9ea8931ffa940413'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - &80 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item acc8e1de0b7d474a9ea\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'acc8e1de0b7d474a9ea8931ffa940413'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *79, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *80
          - {slot: B, statement: &81 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence a53494f8754040faad9\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'a53494f8754040faad97bf886c23c721'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *39
          - &82 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a53494f8754040faad9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a53494f8754040faad97bf886c23c721'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *81, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *82
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807631.4203203, length: 1.1741104125976562}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &155
        Reference:
          plan: *34
          fault: null
          steps:
          - {slot: B, statement: &85 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence acf03124fb1b40efb9a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'acf03124fb1b40efb9a3a6d002aac0d3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: &83 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 37e26a9b674c4493ba2\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "37e26a9b674c4493ba2a879261faa480"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &84 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 37e26a9b674c4493ba2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "37e26a9b674c4493ba2a879261faa480"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *83, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *39
          - &86 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item acf03124fb1b40efb9a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'acf03124fb1b40efb9a3a6d002aac0d3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *85, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *86
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*87, 1]
          - [*88, 2]
          - [*89, 3]
          - [*90, 4]
          - [*91, 5]
          - [*92, 6]
          - [*93, 0]
          - *94
          - *95
          - *96
          - *97
          - *98
          reached: 0
          exchanges: *45
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807632.6009254, length: 0.058876991271972656}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &156
        Reference:
          plan: *55
          fault: null
          steps:
          - {slot: A, statement: &101 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 67c2145dd441450dac4\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "67c2145dd441450dac452a6fadfa708b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &99 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 2ba2c9d46cef498587a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "2ba2c9d46cef498587a6d9662bf0ea56"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &100 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2ba2c9d46cef498587a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2ba2c9d46cef498587a6d9662bf0ea56"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *99, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *100
          - *60
          - &102 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 67c2145dd441450dac4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "67c2145dd441450dac452a6fadfa708b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *101, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *62
          - *102
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - [*103, 1]
          - [*104, 2]
          - [*105, 3]
          - [*106, 4]
          - [*107, 5]
          - [*108, 6]
          - [*109, 0]
          - *110
          - *111
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *66
          endings: *31
          logs: {}
          state:
            clock: {start: 1798807632.6669672, length: 0.06731629371643066}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &122 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: &115 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 2288dace4a8a47a8a39\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "2288dace4a8a47a8a391c21b94c57d8f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - &118 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2288dace4a8a47a8a39\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2288dace4a8a47a8a391c21b94c57d8f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *115, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &116 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 4a98712fda5d4c3e915\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "4a98712fda5d4c3e9156991c1f054e70"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &124 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &117 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a98712fda5d4c3e915\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a98712fda5d4c3e9156991c1f054e70"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *116, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &126 {slot: B, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            - *37
            - *118
            events: &129 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &130
            - *51
            - *52
            - *53
            - [*119, 4]
            - [&192 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&193 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [*120, 7]
            - [&194 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&195 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&196 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &197 [&210 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &198 [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *45
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807630.553684, length: 0.06084775924682617}
              changes: &131
              - table: *8
                row: ["2", "4", "0"]
                count: 1
              - *121
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays:
          - plan: *122
            fault: null
            steps:
            - {slot: A, statement: &123 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 01c396cfb834457ba74\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "01c396cfb834457ba741c9e4c604ae17"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - &128 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 01c396cfb834457ba74\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "01c396cfb834457ba741c9e4c604ae17"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *123, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &125 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 991a048825ac46418ea\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "991a048825ac46418ea9fc3a71921ec4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *124
            - &127 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 991a048825ac46418ea\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "991a048825ac46418ea9fc3a71921ec4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *125, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *126
            - *127
            - *37
            - *128
            events: *129
            trace: *130
            reached: 1
            exchanges: *45
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807632.741021, length: 0.06947541236877441}
              changes: *131
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 3], {opener: *25, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: &132 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence f13433694c314d35a96\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'f13433694c314d35a960429ed5891e03'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - &135 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f13433694c314d35a96\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f13433694c314d35a960429ed5891e03'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *132, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *58
            - &133 {slot: A, statement: &134 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence ca0240a628eb4962bfa\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'ca0240a628eb4962bfa9caa66df7fc19'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *133
            - *133
            - *133
            - *133
            - {slot: A, statement: *134, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *135
            - *60
            - &136 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ca0240a628eb4962bfa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ca0240a628eb4962bfa9caa66df7fc19'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *134, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *62
            - *136
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Polled: A}, {Answered: 4}, {Answered: 11}, {Ended: B}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: A}]
            trace:
            - *137
            - *138
            - *139
            - *140
            - [&145 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&146 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: {actor: A, label: 477276365, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: {actor: A, label: 477276365, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 477276365, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: {actor: A, label: 477276365, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: {actor: A, label: 477276365, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 16]
            reached: 1
            exchanges: *66
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807633.3796268, length: 0.17629647254943848}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: &141 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 8ddc4f83527543c7899\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "8ddc4f83527543c789900f825a373f2a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - &144 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ddc4f83527543c7899\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ddc4f83527543c789900f825a373f2a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *141, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &142 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence cd25cbb990f4494581d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'cd25cbb990f4494581d11c039c088ef0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &143 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cd25cbb990f4494581d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cd25cbb990f4494581d11c039c088ef0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *142, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *143
            - *58
            - *144
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *137
            - *138
            - *139
            - [*145, 4]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [*146, 7]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *66
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807633.7386227, length: 0.0650033950805664}
              changes: *131
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 3
      - window_end: "redis: EVAL if redis.call('set'\u2026 2 shop:item shop:fence e89dca83ad76454ab8a\u2026"
        sources:
          was_tried: true
          traces:
          - [*24, [&147 {file: shop.py, line: 43, function: stock, is_package: false}, {file: shop.py, line: 478, function: two_sections, is_package: false}]]
          - [*25, [{file: shop.py, line: 81, function: release, is_package: false}, {file: shop.py, line: 474, function: locked, is_package: false}, &236 {file: shop.py, line: 477, function: two_sections, is_package: false}]]
          - &237 [*27, [&148 {file: shop.py, line: 480, function: two_sections, is_package: false}]]
          naming_table: [[3463327077, *147], &238 [3930722962, *148]]
        fix: Untried
    locks:
    - operations: [null, false]
      baseline:
        serial: *149
        order_varies: false
        entries:
        - *150
        - *151
        - *152
        - *153
        - *154
        - *155
        - *156
        - Reference:
            plan: *34
            fault: null
            steps:
            - {slot: A, statement: &157 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence e8a549cce46d47fcb8b\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'e8a549cce46d47fcb8b442ee04a9d6c6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - &158 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e8a549cce46d47fcb8b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e8a549cce46d47fcb8b442ee04a9d6c6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *157, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - *158
            - {slot: B, statement: &159 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 549c9ebe99914e2499d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "549c9ebe99914e2499db0d74dfada77f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *39
            - &160 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 549c9ebe99914e2499d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "549c9ebe99914e2499db0d74dfada77f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *159, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *160
            events: *43
            trace: *44
            reached: 0
            exchanges: *45
            endings: *31
            logs: {}
            state:
              clock: {start: 1798807634.803052, length: 0.066558837890625}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:fence'], [0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *34, conditions: &165 {keys: [[0, !bytes 'shop:fence'], [0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *34
                fault: null
                steps:
                - {slot: A, statement: &161 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence a9740c1895ee4f15b15\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'a9740c1895ee4f15b156d3141da7c797'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - &162 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a9740c1895ee4f15b15\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a9740c1895ee4f15b156d3141da7c797'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *161, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - *162
                - {slot: B, statement: &163 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 225da50f895d4e8db99\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "225da50f895d4e8db9992299f1a91cc6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *39
                - &164 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 225da50f895d4e8db99\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "225da50f895d4e8db9992299f1a91cc6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *163, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *164
                events: *43
                trace: *44
                reached: 0
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807634.3509374, length: 0.07566261291503906}
                  changes: *32
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *165
                  states:
                  - &186 [[Absent, Absent], [Persistent, {Expiring: 30000}]]
                  - &166 [[Persistent, {Expiring: 29999}], [Persistent, {Expiring: 29997}]]
                  - &167 [[Persistent, {Expiring: 29996}], [Persistent, Absent]]
                  - &168 [[Persistent, Absent], [Persistent, {Expiring: 30000}]]
                  - *166
                  - *167
                  - &200 [[Persistent, Absent], [Persistent, {Expiring: 29999}]]
                  - &212 [[Persistent, {Expiring: 29998}], [Persistent, {Expiring: 29997}]]
                  - *167
                  - *168
                  - *166
                  - *167
            has_references: false
          - trial: {plan: &169 {order: [A, B], pauses: [*24], swaps_workers: false}, conditions: *165, is_replay: false}
            run:
              Ok:
                plan: *169
                fault: null
                steps:
                - {slot: A, statement: &172 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 627e1d3e5d6d40a399c\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "627e1d3e5d6d40a399c536eccf733a6e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - &170 {slot: B, statement: &171 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 2d95563e18c440deb8d\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "2d95563e18c440deb8dbdd4b563974d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *170
                - *170
                - *170
                - *170
                - {slot: B, statement: *171, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &173 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 627e1d3e5d6d40a399c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "627e1d3e5d6d40a399c536eccf733a6e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *172, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - *173
                - *39
                - &174 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2d95563e18c440deb8d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2d95563e18c440deb8dbdd4b563974d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *171, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *174
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 7}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}]
                trace:
                - *51
                - &191 [*119, 2]
                - [*120, 3]
                - [*175, 4]
                - [*176, 5]
                - [*177, 6]
                - [{id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *26, position: 0, pauses_before: 1, is_uncontended: false}, 9]
                - [*178, 10]
                - *179
                - [*180, 7]
                - *181
                - *182
                - *183
                - *184
                - *185
                reached: 1
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807634.431227, length: 0.19310235977172852}
                  changes: *32
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *165
                  states:
                  - *186
                  - [[Persistent, {Expiring: 29980}], [Persistent, {Expiring: 29979}]]
                  - [[Persistent, {Expiring: 29958}], [Persistent, {Expiring: 29957}]]
                  - [[Persistent, {Expiring: 29934}], [Persistent, {Expiring: 29933}]]
                  - [[Persistent, {Expiring: 29910}], [Persistent, {Expiring: 29910}]]
                  - [[Persistent, {Expiring: 29888}], [Persistent, {Expiring: 29887}]]
                  - [[Persistent, {Expiring: 29866}], [Persistent, {Expiring: 29864}]]
                  - [[Persistent, {Expiring: 29863}], [Persistent, Absent]]
                  - *168
                  - &203 [[Persistent, {Expiring: 29999}], [Persistent, {Expiring: 29996}]]
                  - &201 [[Persistent, {Expiring: 29995}], [Persistent, Absent]]
                  - *168
                  - *166
                  - *167
                  - *168
                  - *166
                  - *167
            has_references: false
          - trial: {plan: *169, conditions: &199 {keys: [[0, !bytes 'shop:fence'], [0, !bytes 'shop:item']], expiring: [1], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *169
                fault: null
                steps:
                - {slot: A, statement: &189 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 78a9a21d427540388ef\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "78a9a21d427540388ef0802290e8bd9c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &187 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 00287c1bd14a47cda38\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "00287c1bd14a47cda3803a0dd711b13c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *124
                - &188 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 00287c1bd14a47cda38\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "00287c1bd14a47cda3803a0dd711b13c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *187, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *126
                - *188
                - {slot: A, statement: &190 {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 78a9a21d427540388ef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "78a9a21d427540388ef0802290e8bd9c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *189, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *190, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *51
                - *191
                - [*192, 3]
                - [*193, 4]
                - [*120, 5]
                - [*194, 6]
                - [*195, 7]
                - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [*196, 9]
                - *197
                - *198
                reached: 1
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807634.628874, length: 0.07585883140563965}
                  changes: *32
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *199
                  states:
                  - &211 [[Absent, Absent], [Persistent, {Expiring: 29999}]]
                  - *168
                  - &228 [[Persistent, {Expiring: 29999}], [Persistent, {Expiring: 29998}]]
                  - &227 [[Persistent, {Expiring: 29997}], [Persistent, Absent]]
                  - *200
                  - &213 [[Persistent, {Expiring: 29998}], [Persistent, {Expiring: 29996}]]
                  - *201
                  - &202 [[Persistent, Absent], [Persistent, Absent]]
                  - *202
                  - *168
                  - *203
                  - *167
            has_references: false
          - trial: {plan: *204, conditions: *199, is_replay: false}
            run:
              Ok:
                plan: *204
                fault: null
                steps:
                - {slot: A, statement: &205 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 6c511371ec1948d6867\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "6c511371ec1948d686713dd82997f11e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: &208 {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6c511371ec1948d6867\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6c511371ec1948d686713dd82997f11e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *205, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: B, statement: &206 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence e41e7ce45a6340f8b10\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'e41e7ce45a6340f8b10453c4c985e9eb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *124
                - &207 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e41e7ce45a6340f8b10\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e41e7ce45a6340f8b10453c4c985e9eb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *206, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *126
                - *207
                - {slot: A, statement: *208, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &225 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Ended: A}]
                trace: &226
                - *51
                - *52
                - *53
                - *54
                - *209
                - [*192, 6]
                - [*193, 7]
                - [*120, 8]
                - [*194, 9]
                - [*195, 10]
                - [*210, 4]
                - *198
                reached: 1
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807634.7142394, length: 0.07343935966491699}
                  changes: *131
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *199
                  states:
                  - *211
                  - *212
                  - *167
                  - *200
                  - *200
                  - *212
                  - *167
                  - *200
                  - *213
                  - *201
                  - *202
                  - *202
            has_references: true
          - trial: {plan: *204, conditions: *165, is_replay: false}
            run:
              Ok:
                plan: *204
                fault: null
                steps:
                - {slot: A, statement: &214 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 0fd18d8433604f69b1f\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "0fd18d8433604f69b1f70a33b6db4b64"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - &217 {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0fd18d8433604f69b1f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0fd18d8433604f69b1f70a33b6db4b64"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *214, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - &215 {slot: B, statement: &216 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence c8e21e301040450a99a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'c8e21e301040450a99a79af829d46d5c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *215
                - *215
                - *215
                - *215
                - {slot: B, statement: *216, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *217
                - *39
                - &218 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c8e21e301040450a99a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c8e21e301040450a99a79af829d46d5c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *216, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *218
                events: *219
                trace: *220
                reached: 1
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807634.8836346, length: 0.20093393325805664}
                  changes: *32
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *165
                  states:
                  - *186
                  - [[Persistent, {Expiring: 29996}], [Persistent, {Expiring: 29994}]]
                  - &235 [[Persistent, {Expiring: 29991}], [Persistent, Absent]]
                  - *168
                  - [[Persistent, {Expiring: 29982}], [Persistent, {Expiring: 29980}]]
                  - [[Persistent, {Expiring: 29957}], [Persistent, {Expiring: 29956}]]
                  - [[Persistent, {Expiring: 29935}], [Persistent, {Expiring: 29934}]]
                  - [[Persistent, {Expiring: 29913}], [Persistent, {Expiring: 29912}]]
                  - [[Persistent, {Expiring: 29891}], [Persistent, {Expiring: 29890}]]
                  - [[Persistent, {Expiring: 29869}], [Persistent, {Expiring: 29866}]]
                  - [[Persistent, {Expiring: 29865}], [Persistent, Absent]]
                  - *200
                  - *212
                  - *167
                  - *168
                  - *166
                  - *167
            has_references: false
          - trial: {plan: *204, conditions: *199, is_replay: true}
            run:
              Ok:
                plan: *204
                fault: null
                steps:
                - {slot: A, statement: &221 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 7233d164e8974a02abc\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "7233d164e8974a02abc0ddaa52b1cf84"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: &224 {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7233d164e8974a02abc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7233d164e8974a02abc0ddaa52b1cf84"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *221, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: B, statement: &222 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 80e60f9108614799bb5\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "80e60f9108614799bb53bdb026d542af"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *124
                - &223 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 80e60f9108614799bb5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "80e60f9108614799bb53bdb026d542af"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *222, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *126
                - *223
                - {slot: A, statement: *224, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *225
                trace: *226
                reached: 1
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807635.093782, length: 0.06639432907104492}
                  changes: *131
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *199
                  states:
                  - *186
                  - *166
                  - *227
                  - *200
                  - *168
                  - *228
                  - *227
                  - *168
                  - *166
                  - *167
                  - *202
                  - *202
            has_references: true
          - trial: {plan: &229 {order: [A, B], pauses: [*28, *18], swaps_workers: false}, conditions: *199, is_replay: false}
            run:
              Ok:
                plan: *229
                fault: null
                steps:
                - {slot: A, statement: &230 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence 95de0834ce0c4a6d90e\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes "95de0834ce0c4a6d90e0f2bce09c6d82"], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: &231 {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 95de0834ce0c4a6d90e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "95de0834ce0c4a6d90e0f2bce09c6d82"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *230, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: A, statement: *231, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &232 {Redis: {name: EVAL, text: "EVAL if redis.call('set'\u2026 2 shop:item shop:fence bdc6a8c24c774c5182a\u2026", arguments: [!bytes "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 30)\n        then return redis.call('incr', KEYS[2]) end", [50], !bytes 'shop:item', !bytes 'shop:fence', !bytes 'bdc6a8c24c774c5182af87ef1d7a5b79'], keys: [[EVAL, !bytes 'shop:item']], script_hash: d6111651d0bdfe7b4f716252277e0d9457c72c8a, parts: ["4882f27d6b649929"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *39
                - &233 {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bdc6a8c24c774c5182a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bdc6a8c24c774c5182af87ef1d7a5b79'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *232, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *233
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *51
                - *52
                - *53
                - *54
                - *234
                - [*119, 6]
                - [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *22, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *45
                endings: *31
                logs: {}
                state:
                  clock: {start: 1798807635.183932, length: 0.06709480285644531}
                  changes: *32
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *199
                  states:
                  - *211
                  - *212
                  - *167
                  - *168
                  - *166
                  - *200
                  - [[Persistent, {Expiring: 29998}], [Persistent, {Expiring: 29998}]]
                  - [[Persistent, {Expiring: 29993}], [Persistent, {Expiring: 29992}]]
                  - *235
                  - *200
                  - *213
                  - *201
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*23, [{file: shop.py, line: 471, function: locked, is_package: false}, *236]]], naming_table: []}
          "3": {was_tried: true, traces: [*237], naming_table: [*238]}
        failure: null
  unchecked: []
  independent: []
  aborted: null
