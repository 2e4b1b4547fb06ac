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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1d63e6435d4b4d9c8aa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d63e6435d4b4d9c8aa15e3f45b6183f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &2 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &6 {Sql: [[UPDATE items SET fence = $1 WHERE id = 2 AND fence < $2, ["1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &8 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1d63e6435d4b4d9c8aa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1d63e6435d4b4d9c8aa15e3f45b6183f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 48529a0bc7584e7395e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "48529a0bc7584e7395e53a02b4545244", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &9 {Sql: [[UPDATE items SET fence = $1 WHERE id = 2 AND fence < $2, ["2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: &11 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["3", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 48529a0bc7584e7395e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "48529a0bc7584e7395e53a02b4545244"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &39
        - &42 [{id: &18 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &19 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &44 [{id: &20 {actor: A, label: 4103357506, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &45 [{id: &21 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &96 [{id: &22 {actor: A, label: 3272511957, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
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
          clock: {start: 1798793309.7610996, length: 0.6355960369110107}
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
          ports: &28 [18943, 22605, 24335, 25432, 36089, 36377, 36411, 36441, 36529, 36595, 36771, 37965, 37987, 40321, 40605, 43085, 43595, 43631, 43703, 43729, 44289, 45825]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8153ee7b0a204d7eb17\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8153ee7b0a204d7eb17234ec692823bd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8153ee7b0a204d7eb17\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8153ee7b0a204d7eb17234ec692823bd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 864fc6c44dae4d10a2b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "864fc6c44dae4d10a2b2daa9fdda2274", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 864fc6c44dae4d10a2b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "864fc6c44dae4d10a2b2daa9fdda2274"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793310.4521675, length: 0.34872937202453613}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9683ba2839f44c06a19\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9683ba2839f44c06a196bccb7609de94", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - *33
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9683ba2839f44c06a19\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9683ba2839f44c06a196bccb7609de94"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 13c30f2fedb5472b846\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "13c30f2fedb5472b846e8df068f255d5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *34
        - *35
        - *36
        - *37
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 13c30f2fedb5472b846\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "13c30f2fedb5472b846e8df068f255d5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *38
        trace: *39
        reached: 0
        exchanges: *40
        endings: *26
        logs: {}
        state:
          clock: {start: 1798793310.818831, length: 0.19343233108520508}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 568b6bed7e1d4996a75\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "568b6bed7e1d4996a7548c7620de8b82", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          - *33
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 568b6bed7e1d4996a75\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "568b6bed7e1d4996a7548c7620de8b82"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798793311.4884384, length: 0.1768648624420166}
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
            plan: &66 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 96a67bbd93b84e8db5c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "96a67bbd93b84e8db5c78ebb2667f2b2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 01cc5fd700e045e2b9e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "01cc5fd700e045e2b9e8e17b184f74e9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 96a67bbd93b84e8db5c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "96a67bbd93b84e8db5c78ebb2667f2b2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
            trace:
            - *42
            - *43
            - *44
            - *45
            - &67 [&55 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &73 [&56 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &57 [&64 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &58 [*25, {slot: B, request: POST /fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &59 {A: *4, B: &75 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793311.0768332, length: 0.3455495834350586}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0c1d92e66e8941f6a18\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0c1d92e66e8941f6a1867befe8df89d8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0c1d92e66e8941f6a18\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0c1d92e66e8941f6a1867befe8df89d8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798793316.5832345, length: 0.4619710445404053}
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
          runs:
          - trial: {plan: *29, conditions: &53 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *29
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 45bcd73bf2c443f6adf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "45bcd73bf2c443f6adf536cf54c645b8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 45bcd73bf2c443f6adf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "45bcd73bf2c443f6adf536cf54c645b8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ab81c5f0c3d84d52a2a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ab81c5f0c3d84d52a2a3839611b1d42d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ab81c5f0c3d84d52a2a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ab81c5f0c3d84d52a2a3839611b1d42d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *38
                trace: *39
                reached: 0
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793313.487272, length: 0.5579586029052734}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9951}], [{Expiring: 9951}]], [[{Expiring: 9950}], [{Expiring: 9942}]], [[{Expiring: 9939}], [{Expiring: 9938}]], [[{Expiring: 9937}], [{Expiring: 9936}]], [[{Expiring: 9926}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9899}], [{Expiring: 9886}]], [[{Expiring: 9866}], [{Expiring: 9844}]], [[{Expiring: 9820}], [{Expiring: 9808}]], [[{Expiring: 9794}], [{Expiring: 9786}]], [[{Expiring: 9774}], [Absent]]]
            has_references: false
          - trial: {plan: &54 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *53, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 46595f91a16841f1ad1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "46595f91a16841f1ad1f4512b66f9eaf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1d4b7ee3beb5474292c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d4b7ee3beb5474292c844566a726bac", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 46595f91a16841f1ad1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "46595f91a16841f1ad1f4512b66f9eaf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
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
                  clock: {start: 1798793314.0903792, length: 0.5344452857971191}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9915}], [{Expiring: 9908}]], [[{Expiring: 9881}], [{Expiring: 9871}]], [[{Expiring: 9857}], [{Expiring: 9835}]], [[{Expiring: 9828}], [{Expiring: 9806}]], [[{Expiring: 9800}], [{Expiring: 9799}]], [[{Expiring: 9772}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &65 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 895edfa1a44a4a3caae\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "895edfa1a44a4a3caae2c1af48e2a7e7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c9f4b62489e6463dbd5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c9f4b62489e6463dbd5d5d21311f8f5c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c9f4b62489e6463dbd5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c9f4b62489e6463dbd5d5d21311f8f5c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 895edfa1a44a4a3caae\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "895edfa1a44a4a3caae2c1af48e2a7e7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *42
                - *60
                - [&68 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&69 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&70 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&71 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&72 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *61
                - [*62, 8]
                - [*63, 9]
                - [*56, 10]
                - &74 [*64, 11]
                reached: 1
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793314.6753225, length: 0.8872430324554443}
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
                  states: [[[Absent], [{Expiring: 2985}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9947}], [{Expiring: 9946}]], [[{Expiring: 9922}], [{Expiring: 9906}]], [[{Expiring: 9895}], [{Expiring: 9882}]], [[{Expiring: 9866}], [{Expiring: 9863}]], [[{Expiring: 9835}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aa21ecb6d6404d24b04\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'aa21ecb6d6404d24b0494950b3f2c351', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - &87 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &77 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f85b60727f4d42509ac\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f85b60727f4d42509ac6034e2c118de6', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - &78 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &79 {slot: B, statement: {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f85b60727f4d42509ac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f85b60727f4d42509ac6034e2c118de6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aa21ecb6d6404d24b04\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aa21ecb6d6404d24b0494950b3f2c351'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Ended: A}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *67
                - &88 [*68, 6]
                - &89 [*69, 7]
                - &90 [*70, 8]
                - [*71, 9]
                - [*72, 10]
                - *73
                - *74
                reached: 1
                exchanges: &80 [{slot: A, request: POST /fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *24]
                endings: &81 {A: *75, B: *4}
                logs: {}
                state:
                  clock: {start: 1798793315.617845, length: 0.88130784034729}
                  changes: &82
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9919}], [{Expiring: 9917}]], [[{Expiring: 9912}], [{Expiring: 9904}]], [[{Expiring: 9885}], [{Expiring: 9879}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9926}], [{Expiring: 9889}]], [[{Expiring: 9871}], [{Expiring: 9820}]], [[{Expiring: 9791}], [{Expiring: 9764}]], [[{Expiring: 9724}], [{Expiring: 9711}]], [[{Expiring: 9675}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &76 {order: [A, B], pauses: [*20], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6cccb9e5b9134665a06\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6cccb9e5b9134665a063bee43a4a6c4e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *77, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 274b46ebeea74d198d1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "274b46ebeea74d198d1c7573cab6fb05", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *78
                - *79
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 274b46ebeea74d198d1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "274b46ebeea74d198d1c7573cab6fb05"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6cccb9e5b9134665a06\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6cccb9e5b9134665a063bee43a4a6c4e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
                trace:
                - *42
                - *43
                - &84 [*55, 3]
                - &85 [*68, 4]
                - [*69, 5]
                - [*70, 6]
                - [*71, 7]
                - [*72, 8]
                - [*62, 2]
                - [*64, 9]
                reached: 1
                exchanges: *80
                endings: *81
                logs: {}
                state:
                  clock: {start: 1798793317.1529934, length: 0.8121857643127441}
                  changes: *82
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2987}]], [[{Expiring: 9908}], [{Expiring: 9880}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9937}], [{Expiring: 9865}]], [[{Expiring: 9863}], [{Expiring: 9828}]], [[{Expiring: 9807}], [{Expiring: 9788}]], [[{Expiring: 9755}], [{Expiring: 9741}]], [[{Expiring: 9724}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &83 {order: [A, B], pauses: [*20, *14], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *83
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6c3c724043b84c04876\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6c3c724043b84c048764579d6f3ca939", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0dbe14d2f5ac4f5fb1b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0dbe14d2f5ac4f5fb1b1cc87c698668c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6c3c724043b84c04876\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6c3c724043b84c048764579d6f3ca939"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0dbe14d2f5ac4f5fb1b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0dbe14d2f5ac4f5fb1b1cc87c698668c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *84
                - *85
                - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&91 {id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [&92 {id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&97 {id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - &98 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - &99 [&93 {id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - &94 [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793318.0723934, length: 0.4768543243408203}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9939}], [{Expiring: 9931}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9942}], [{Expiring: 9940}]], [[{Expiring: 9937}], [{Expiring: 9920}]], [[{Expiring: 9917}], [{Expiring: 9914}]], [[{Expiring: 9909}], [{Expiring: 9906}]], [[{Expiring: 9898}], [{Expiring: 9890}]], [[{Expiring: 9861}], [{Expiring: 9833}]], [[{Expiring: 9831}], [{Expiring: 9814}]], [[{Expiring: 9801}], [{Expiring: 9799}]], [[{Expiring: 9785}], [Absent]]]
            has_references: false
          - trial: {plan: &86 {order: [A, B], pauses: [*22, *16], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *86
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c82c09619dea4599826\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c82c09619dea45998263770bee2829ef', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *87
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1faf3b3b4e584f2fb93\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1faf3b3b4e584f2fb93ea14afde2e122", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *78
                - *79
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c82c09619dea4599826\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c82c09619dea45998263770bee2829ef'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1faf3b3b4e584f2fb93\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1faf3b3b4e584f2fb93ea14afde2e122"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 4}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *67
                - *88
                - *89
                - *90
                - [*91, 4]
                - [*92, 10]
                - [*93, 9]
                - *94
                reached: 2
                exchanges: *80
                endings: *81
                logs: {}
                state:
                  clock: {start: 1798793318.7017114, length: 0.8673791885375977}
                  changes: *82
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *28
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2982}]], [[{Expiring: 9930}], [{Expiring: 9915}]], [[{Expiring: 9903}], [{Expiring: 9889}]], [[{Expiring: 9876}], [{Expiring: 9872}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9895}], [{Expiring: 9886}]], [[{Expiring: 9854}], [{Expiring: 9839}]], [[{Expiring: 9819}], [{Expiring: 9811}]], [[{Expiring: 9796}], [{Expiring: 9789}]], [[{Expiring: 9758}], [{Expiring: 9719}]], [[{Expiring: 9679}], [{Expiring: 9678}]], [[{Expiring: 9629}], [Absent]]]
            has_references: false
          - trial: {plan: &95 {order: [A, B], pauses: [*23, *13], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *95
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 89a9ad6749274990a13\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "89a9ad6749274990a13c71c127d8c493", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 89a9ad6749274990a13\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "89a9ad6749274990a13c71c127d8c493"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c4bac018ab604803808\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c4bac018ab60480380811a28bdb9415b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c4bac018ab604803808\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c4bac018ab60480380811a28bdb9415b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *42
                - *43
                - *44
                - *45
                - *96
                - [*55, 6]
                - [*92, 5]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*97, 8]
                - *98
                - *99
                - *94
                reached: 2
                exchanges: *40
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793319.7400737, length: 0.9409117698669434}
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
                  states: [[[Absent], [{Expiring: 2963}]], [[{Expiring: 9931}], [{Expiring: 9930}]], [[{Expiring: 9901}], [{Expiring: 9873}]], [[{Expiring: 9857}], [{Expiring: 9833}]], [[{Expiring: 9813}], [{Expiring: 9805}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9917}], [{Expiring: 9905}]], [[{Expiring: 9875}], [{Expiring: 9852}]], [[{Expiring: 9837}], [{Expiring: 9789}]], [[{Expiring: 9780}], [{Expiring: 9771}]], [[{Expiring: 9758}], [{Expiring: 9751}]], [[{Expiring: 9729}], [Absent]]]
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
