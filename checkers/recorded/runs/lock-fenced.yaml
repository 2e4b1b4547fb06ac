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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &47
      - plan: &29 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c31898940b044b8aa4a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c31898940b044b8aa4a92ea629c14ad2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &2 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &6 {Sql: [[UPDATE items SET fence = $1 WHERE id = 2 AND fence < $2, ["1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &8 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c31898940b044b8aa4a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c31898940b044b8aa4a92ea629c14ad2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 392b8e21fbc74c03bfa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "392b8e21fbc74c03bfa86cdfcfd2ff2a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &9 {Sql: [[UPDATE items SET fence = $1 WHERE id = 2 AND fence < $2, ["2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: &11 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["3", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 392b8e21fbc74c03bfa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "392b8e21fbc74c03bfa86cdfcfd2ff2a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &39
        - &42 [{id: &18 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &19 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &44 [{id: &20 {actor: A, label: 4103357506, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &45 [{id: &21 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &67 [{id: &22 {actor: A, label: 3272511957, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &23 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &12 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &13 {actor: B, label: 1037759360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &14 {actor: B, label: 4103357506, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &15 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &16 {actor: B, label: 3272511957, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &17 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &40 [&25 {slot: A, request: POST /fenced, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &24 {slot: B, request: POST /fenced, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &26 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798831444.989728, length: 0.2743246555328369}
          changes: &27
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "2"]
            count: 1
          - &41
            table: *5
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [14736, 17074, 23912, 27226, 32785, 33699, 34199, 36251, 36475, 36763, 37317, 37659, 41125, 41343, 41993, 42075, 42115, 42393, 44545, 44775, 44777, 45945]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 00f392b5771a43e0b20\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "00f392b5771a43e0b205d89c8a06b73d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 00f392b5771a43e0b20\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "00f392b5771a43e0b205d89c8a06b73d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item be8750d1681d4971928\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'be8750d1681d4971928e23f458cfc3f4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item be8750d1681d4971928\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'be8750d1681d4971928e23f458cfc3f4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: [*24, *25]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831445.2931051, length: 0.42171311378479004}
          changes: *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 046895b9a44e4e11b42\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "046895b9a44e4e11b423bbfa19a3fbdb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - *33
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 046895b9a44e4e11b42\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "046895b9a44e4e11b423bbfa19a3fbdb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fccd01ccb51847db9f0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fccd01ccb51847db9f0d1faa80be4ae9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *34
        - *35
        - *36
        - *37
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fccd01ccb51847db9f0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fccd01ccb51847db9f0d1faa80be4ae9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *38
        trace: *39
        reached: 0
        exchanges: *40
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831445.7816951, length: 0.43791747093200684}
          changes: *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &48
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6a443d2044d64b13a34\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6a443d2044d64b13a34c6d3e7a7be1b8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          - *33
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6a443d2044d64b13a34\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6a443d2044d64b13a34c6d3e7a7be1b8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          reached: 0
          exchanges: [*25]
          endings: {A: *4}
          logs: {}
          state:
            clock: {start: 1798831447.073435, length: 0.26335620880126953}
            changes: &46
            - table: *5
              row: ["2", "4", "1"]
              count: 1
            - *41
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &68 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8b32b3f3f1904f5f98b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8b32b3f3f1904f5f98bfcee0155cd2f3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1fd6a6d1edac40b4bed\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1fd6a6d1edac40b4bedb21b348adee26", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8b32b3f3f1904f5f98b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8b32b3f3f1904f5f98bfcee0155cd2f3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
            trace:
            - *42
            - *43
            - *44
            - *45
            - &69 [&55 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &75 [&56 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &57 [&64 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &58 [*25, {slot: B, request: POST /fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &59 {A: *4, B: &77 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831446.5075047, length: 0.4955737590789795}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1f46a9c087f7456b83c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1f46a9c087f7456b83c2fef84f8e25d8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1f46a9c087f7456b83c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1f46a9c087f7456b83c2fef84f8e25d8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 5]
            reached: 0
            exchanges: [*24]
            endings: {B: *4}
            logs: {}
            state:
              clock: {start: 1798831452.1355424, length: 0.2616233825683594}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *29, conditions: &53 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *29
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 70263ec3c67c4df782b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "70263ec3c67c4df782b96867c1a34b3c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 70263ec3c67c4df782b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "70263ec3c67c4df782b96867c1a34b3c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item adbc9af3f5194c94962\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'adbc9af3f5194c9496227b3b9e14797f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item adbc9af3f5194c94962\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'adbc9af3f5194c9496227b3b9e14797f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *38
                trace: *39
                reached: 0
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831449.0928886, length: 0.6284852027893066}
                  changes: *27
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9905}], [{Expiring: 9897}]], [[{Expiring: 9881}], [{Expiring: 9861}]], [[{Expiring: 9846}], [{Expiring: 9835}]], [[{Expiring: 9825}], [{Expiring: 9817}]], [[{Expiring: 9805}], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9902}], [{Expiring: 9876}]], [[{Expiring: 9874}], [{Expiring: 9860}]], [[{Expiring: 9847}], [{Expiring: 9828}]], [[{Expiring: 9816}], [{Expiring: 9812}]], [[{Expiring: 9792}], [Absent]]]
            has_references: false
          - trial: {plan: &54 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *53, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9ee7f67d92aa4823abe\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9ee7f67d92aa4823abec0dae05851c3b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6b8eec73ea5640809e4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6b8eec73ea5640809e49fbc58257639e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &100 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &101 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &102 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9ee7f67d92aa4823abe\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9ee7f67d92aa4823abec0dae05851c3b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &103 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &104
                - *42
                - &60 [*55, 2]
                - &61 [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&62 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&63 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [*56, 5]
                - *57
                reached: 1
                exchanges: *58
                endings: *59
                logs: {}
                state:
                  clock: {start: 1798831449.763641, length: 0.3810596466064453}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9853}], [{Expiring: 9853}]], [[{Expiring: 9828}], [{Expiring: 9826}]], [[{Expiring: 9825}], [{Expiring: 9801}]], [[{Expiring: 9790}], [{Expiring: 9779}]], [[{Expiring: 9778}], [{Expiring: 9770}]], [[{Expiring: 9764}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &65 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8068812ba0e94994b77\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8068812ba0e94994b7751dc3cd148e21", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 95a56d345b1c47f7897\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "95a56d345b1c47f7897d458a1dcf4f8d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 95a56d345b1c47f7897\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "95a56d345b1c47f7897d458a1dcf4f8d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8068812ba0e94994b77\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8068812ba0e94994b7751dc3cd148e21"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *42
                - *60
                - [&70 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&71 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&72 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&73 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&74 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *61
                - [*62, 8]
                - [*63, 9]
                - [*56, 10]
                - &76 [*64, 11]
                reached: 1
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831450.1790676, length: 0.4721226692199707}
                  changes: *27
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2997}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9905}], [{Expiring: 9901}]], [[{Expiring: 9884}], [{Expiring: 9853}]], [[{Expiring: 9852}], [{Expiring: 9851}]], [[{Expiring: 9850}], [{Expiring: 9849}]], [[{Expiring: 9845}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &66 {order: [A, B], pauses: [*23, *13], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ded81fc9c41a4230a2d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ded81fc9c41a4230a2dd0c4e419626d1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ded81fc9c41a4230a2d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ded81fc9c41a4230a2dd0c4e419626d1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f4b13420d6d9406b834\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f4b13420d6d9406b834f5050256a1f3c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f4b13420d6d9406b834\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f4b13420d6d9406b834f5050256a1f3c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *67
                - [*55, 6]
                - [&88 {id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&89 {id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &90 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - &91 [&99 {id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - &92 [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831450.684892, length: 0.4703242778778076}
                  changes: *27
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2987}]], [[{Expiring: 9930}], [{Expiring: 9923}]], [[{Expiring: 9921}], [{Expiring: 9905}]], [[{Expiring: 9903}], [{Expiring: 9898}]], [[{Expiring: 9897}], [{Expiring: 9896}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9956}], [{Expiring: 9950}]], [[{Expiring: 9935}], [{Expiring: 9935}]], [[{Expiring: 9931}], [{Expiring: 9924}]], [[{Expiring: 9923}], [{Expiring: 9919}]], [[{Expiring: 9916}], [{Expiring: 9889}]], [[{Expiring: 9887}], [Absent]]]
            has_references: false
          - trial: {plan: *68, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7761d0edc92d4f47bce\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7761d0edc92d4f47bce724071190839f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - &94 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &79 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 840f513f28dc4becad1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "840f513f28dc4becad1884a13539ca50", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - &80 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &81 {slot: B, statement: {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 840f513f28dc4becad1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "840f513f28dc4becad1884a13539ca50"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7761d0edc92d4f47bce\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7761d0edc92d4f47bce724071190839f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Ended: A}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *69
                - &95 [*70, 6]
                - &96 [*71, 7]
                - &97 [*72, 8]
                - [*73, 9]
                - [*74, 10]
                - *75
                - *76
                reached: 1
                exchanges: &82 [{slot: A, request: POST /fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *24]
                endings: &83 {A: *77, B: *4}
                logs: {}
                state:
                  clock: {start: 1798831451.2090888, length: 0.8498015403747559}
                  changes: &84
                  - table: *5
                    row: ["2", "4", "2"]
                    count: 1
                  - *41
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9930}], [{Expiring: 9908}]], [[{Expiring: 9884}], [{Expiring: 9870}]], [[{Expiring: 9862}], [{Expiring: 9840}]], [[Absent], [{Expiring: 2984}]], [[{Expiring: 9802}], [{Expiring: 9801}]], [[{Expiring: 9798}], [{Expiring: 9786}]], [[{Expiring: 9782}], [{Expiring: 9781}]], [[{Expiring: 9779}], [{Expiring: 9758}]], [[{Expiring: 9739}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &78 {order: [A, B], pauses: [*20], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1414757d84cf4d6f885\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1414757d84cf4d6f885eccf50db503ab", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *79, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bcc248f2487c45889de\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bcc248f2487c45889de8abad016f0bb0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *80
                - *81
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bcc248f2487c45889de\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bcc248f2487c45889de8abad016f0bb0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1414757d84cf4d6f885\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1414757d84cf4d6f885eccf50db503ab"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
                trace:
                - *42
                - *43
                - &86 [*55, 3]
                - &87 [*70, 4]
                - [*71, 5]
                - [*72, 6]
                - [*73, 7]
                - [*74, 8]
                - [*62, 2]
                - [*64, 9]
                reached: 1
                exchanges: *82
                endings: *83
                logs: {}
                state:
                  clock: {start: 1798831452.474037, length: 0.4589962959289551}
                  changes: *84
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9959}], [{Expiring: 9952}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9936}], [{Expiring: 9935}]], [[{Expiring: 9928}], [{Expiring: 9910}]], [[{Expiring: 9888}], [{Expiring: 9876}]], [[{Expiring: 9860}], [{Expiring: 9859}]], [[{Expiring: 9855}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &85 {order: [A, B], pauses: [*20, *14], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 639ad5c17b734dd79f4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "639ad5c17b734dd79f4d88b995fa30f6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8e4362123cbe4b84bf7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8e4362123cbe4b84bf740cc5dd5d5e4a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 639ad5c17b734dd79f4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "639ad5c17b734dd79f4d88b995fa30f6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8e4362123cbe4b84bf7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8e4362123cbe4b84bf740cc5dd5d5e4a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *86
                - *87
                - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&98 {id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [*88, 8]
                - [*89, 5]
                - *90
                - *91
                - *92
                reached: 2
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831453.016075, length: 0.7926502227783203}
                  changes: *27
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9866}], [{Expiring: 9865}]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9932}], [{Expiring: 9896}]], [[{Expiring: 9883}], [{Expiring: 9856}]], [[{Expiring: 9848}], [{Expiring: 9830}]], [[{Expiring: 9816}], [{Expiring: 9804}]], [[{Expiring: 9795}], [{Expiring: 9775}]], [[{Expiring: 9756}], [{Expiring: 9728}]], [[{Expiring: 9718}], [{Expiring: 9708}]], [[{Expiring: 9700}], [{Expiring: 9699}]], [[{Expiring: 9664}], [Absent]]]
            has_references: false
          - trial: {plan: &93 {order: [A, B], pauses: [*22, *16], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b8a7f71fb8ea43d5a24\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b8a7f71fb8ea43d5a245454f38083807', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *94
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7696f2a60cd24434b84\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7696f2a60cd24434b84b2c04cb878c19", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *80
                - *81
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b8a7f71fb8ea43d5a24\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b8a7f71fb8ea43d5a245454f38083807'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7696f2a60cd24434b84\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7696f2a60cd24434b84b2c04cb878c19"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 4}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *69
                - *95
                - *96
                - *97
                - [*98, 4]
                - [*88, 10]
                - [*99, 9]
                - *92
                reached: 2
                exchanges: *82
                endings: *83
                logs: {}
                state:
                  clock: {start: 1798831453.9909635, length: 0.5591425895690918}
                  changes: *84
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9913}], [{Expiring: 9900}]], [[{Expiring: 9899}], [{Expiring: 9895}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9905}], [{Expiring: 9898}]], [[{Expiring: 9890}], [{Expiring: 9879}]], [[{Expiring: 9875}], [{Expiring: 9873}]], [[{Expiring: 9867}], [{Expiring: 9852}]], [[{Expiring: 9850}], [{Expiring: 9825}]], [[{Expiring: 9792}], [{Expiring: 9785}]], [[{Expiring: 9764}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &105 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d4683bb4f5bf4a5e9cf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd4683bb4f5bf4a5e9cfd8f4f1795a3e8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 171e8485cd5c47a6846\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "171e8485cd5c47a6846f2a91807e23ca", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d4683bb4f5bf4a5e9cf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd4683bb4f5bf4a5e9cfd8f4f1795a3e8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *103
                trace: *104
                reached: 1
                exchanges: *58
                endings: *59
                logs: {}
                state:
                  clock: {start: 1798831454.6907794, length: 0.24774503707885742}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *105
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15983}], [{Expiring: 15974}]], [[{Expiring: 15952}], [{Expiring: 15949}]], [[{Expiring: 15942}], [{Expiring: 15933}]], [[{Expiring: 15917}], [{Expiring: 15912}]], [[{Expiring: 15897}], [{Expiring: 15889}]], [[{Expiring: 15867}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &106 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 21a94270d8b34a6ab2e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "21a94270d8b34a6ab2e3d5d8ef6d406a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c87faa47b0cb4010a42\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c87faa47b0cb4010a4297b18dab2d7eb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 21a94270d8b34a6ab2e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "21a94270d8b34a6ab2e3d5d8ef6d406a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *103
                trace: *104
                reached: 1
                exchanges: &107 [*25, {slot: B, request: POST /fenced, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &108 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:15,318] ERROR in app: Exception on /fenced [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 225, in <lambda>\n    combine(\"fenced\", contextlib.nullcontext, lambda: fence(True))\n                                                      ^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 208, in fence\n    with lease(), connect(autocommit=True) as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:15] \"\e[35m\e[1mPOST /fenced HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831455.044395, length: 0.641751766204834}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *106
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15988}], [{Expiring: 15988}]], [[{Expiring: 15907}], [{Expiring: 15869}]], [[{Expiring: 15849}], [{Expiring: 15833}]], [[{Expiring: 15820}], [{Expiring: 15819}]], [[{Expiring: 15817}], [{Expiring: 15806}]], [[{Expiring: 15804}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &109 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a4faebddf379486690b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a4faebddf379486690bed362a788ae62', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 74e283c74ae14193806\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "74e283c74ae14193806fdc980bd5d131", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a4faebddf379486690b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a4faebddf379486690bed362a788ae62'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *103
                trace: *104
                reached: 1
                exchanges: *107
                endings: *108
                logs:
                  B: "[2027-01-01 19:24:16,270] ERROR in app: Exception on /fenced [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 225, in <lambda>\n    combine(\"fenced\", contextlib.nullcontext, lambda: fence(True))\n                                                      ^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 208, in fence\n    with lease(), connect(autocommit=True) as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:16] \"\e[35m\e[1mPOST /fenced HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831455.783575, length: 0.7516071796417236}
                  changes: *46
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states: [[[Absent], [{Expiring: 2964}]], [[{Expiring: 15969}], [{Expiring: 15940}]], [[{Expiring: 15893}], [{Expiring: 15886}]], [[{Expiring: 15877}], [{Expiring: 15861}]], [[{Expiring: 15857}], [{Expiring: 15856}]], [[{Expiring: 15854}], [{Expiring: 15850}]], [[{Expiring: 15833}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*18, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 208, function: fence, is_package: false}, {file: shop.py, line: 225, function: null, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
