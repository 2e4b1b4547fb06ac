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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &40
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a84d6ad1573a4b59a95\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a84d6ad1573a4b59a9557eed5eb89a0b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &1 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &7 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a84d6ad1573a4b59a95\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a84d6ad1573a4b59a9557eed5eb89a0b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2a978dfe9e2e4e919f9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2a978dfe9e2e4e919f97482d6885a210", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &9 {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["3", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2a978dfe9e2e4e919f9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2a978dfe9e2e4e919f97482d6885a210"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &36 [{id: &15 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &16 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &38 [{id: &17 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: &18 {actor: A, label: 3272511957, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &19 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 1037759360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 3272511957, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &34 [&21 {slot: A, request: POST /fenced_write_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &20 {slot: B, request: POST /fenced_write_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &22 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798831473.6187875, length: 0.31080007553100586}
          changes: &23
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "2"]
            count: 1
          - &35
            table: *5
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [14823, 15289, 23594, 28024, 32897, 33405, 33683, 34281, 35695, 36105, 37213, 38133, 38137, 38345, 39215, 39699, 40791, 41983, 43267, 43273, 45541, 46493]
          delay_queues: []
          has_unread_keys: false
      - plan: &45 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bf856c998f8e43d6b61\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bf856c998f8e43d6b617209f5a6f3ca2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bf856c998f8e43d6b61\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bf856c998f8e43d6b617209f5a6f3ca2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d9fa7d29229544898e9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd9fa7d29229544898e9ecd2b78af0f56', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d9fa7d29229544898e9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd9fa7d29229544898e9ecd2b78af0f56'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &50
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &51 [*20, *21]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798831473.9579372, length: 0.3352935314178467}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4864944d032a424e819\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4864944d032a424e8197aaf5e3e7501e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4864944d032a424e819\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4864944d032a424e8197aaf5e3e7501e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 65221985a50f4a93b4a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "65221985a50f4a93b4af22ba4ad1fdb1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 65221985a50f4a93b4a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "65221985a50f4a93b4af22ba4ad1fdb1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *22
        logs: {}
        state:
          clock: {start: 1798831474.340446, length: 0.4354574680328369}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &41
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6744fb50457b4d4b95d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6744fb50457b4d4b95da08d9fd1e718b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *26
          - *27
          - *28
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6744fb50457b4d4b95d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6744fb50457b4d4b95da08d9fd1e718b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace:
          - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: [*21]
          endings: {A: *4}
          logs: {}
          state:
            clock: {start: 1798831475.346415, length: 0.1810150146484375}
            changes: &39
            - table: *5
              row: ["2", "4", "1"]
              count: 1
            - *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &66 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c13d0103b7a74b489e9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c13d0103b7a74b489e9348166672b0f1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 659f0d29a6d6481a8a1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "659f0d29a6d6481a8a1b03bc63851338", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c13d0103b7a74b489e9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c13d0103b7a74b489e9348166672b0f1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
            trace: &86
            - *36
            - *37
            - *38
            - &67 [&54 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &72 [&55 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &56 [&62 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &57 [*21, {slot: B, request: POST /fenced_write_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &58 {A: *4, B: &74 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831474.9083936, length: 0.3858981132507324}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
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
        serial: *40
        order_varies: false
        entries:
        - *41
        - Reference:
            plan: {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b6edfd7b9b82436fbc0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b6edfd7b9b82436fbc051d2c71df6ed2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - *44
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b6edfd7b9b82436fbc0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b6edfd7b9b82436fbc051d2c71df6ed2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
            trace:
            - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: [*20]
            endings: {B: *4}
            logs: {}
            state:
              clock: {start: 1798831479.6171117, length: 0.25278377532958984}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *45
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5e38a68dde23465dbd9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5e38a68dde23465dbd9ee1653fe60da2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - *44
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e38a68dde23465dbd9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e38a68dde23465dbd9ee1653fe60da2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4ea2786a364b42b4898\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4ea2786a364b42b4898edfc8dc63f3a1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *48
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ea2786a364b42b4898\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ea2786a364b42b4898edfc8dc63f3a1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *49
            trace: *50
            reached: 0
            exchanges: *51
            endings: *22
            logs: {}
            state:
              clock: {start: 1798831480.8715794, length: 0.24764347076416016}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *25
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9ecbc64b4c954c19bb1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9ecbc64b4c954c19bb1b0d42567402c3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9ecbc64b4c954c19bb1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9ecbc64b4c954c19bb1b0d42567402c3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 329606074ec9417c9ce\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "329606074ec9417c9cebb56e0ced1bc1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - *31
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 329606074ec9417c9ce\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "329606074ec9417c9cebb56e0ced1bc1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *32
            trace: *33
            reached: 0
            exchanges: *34
            endings: *22
            logs: {}
            state:
              clock: {start: 1798831481.1926415, length: 0.3944265842437744}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *25, conditions: &52 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ed2c87939fee4a0b876\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ed2c87939fee4a0b8764803138686a17', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ed2c87939fee4a0b876\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ed2c87939fee4a0b8764803138686a17'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 712ce00d367b4208a71\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "712ce00d367b4208a71c748ac9575d72", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 712ce00d367b4208a71\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "712ce00d367b4208a71c748ac9575d72"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831477.1614869, length: 0.44907283782958984}
                  changes: *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9849}], [{Expiring: 9815}]], [[{Expiring: 9808}], [{Expiring: 9801}]], [[{Expiring: 9799}], [{Expiring: 9784}]], [[{Expiring: 9744}], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9962}], [{Expiring: 9961}]], [[{Expiring: 9960}], [{Expiring: 9955}]], [[{Expiring: 9953}], [{Expiring: 9949}]], [[{Expiring: 9945}], [Absent]]]
            has_references: false
          - trial: {plan: &53 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *52, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9aade08198e04bdfb74\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9aade08198e04bdfb74c08ea2bf03bb2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 62f6431addfe4933994\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "62f6431addfe4933994214f35fbf25c8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &89 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &90 {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9aade08198e04bdfb74\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9aade08198e04bdfb74c08ea2bf03bb2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &91 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &92
                - *36
                - &59 [*54, 2]
                - &60 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&61 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [*55, 4]
                - *56
                reached: 1
                exchanges: *57
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798831477.6293235, length: 0.1787095069885254}
                  changes: *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9929}]], [[{Expiring: 9924}], [{Expiring: 9923}]], [[{Expiring: 9922}], [{Expiring: 9919}]], [[{Expiring: 9918}], [{Expiring: 9913}]], [[{Expiring: 9907}], [Absent]]]
            has_references: false
          - trial: {plan: *53, conditions: &63 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7cde06f7765745cd8fb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7cde06f7765745cd8fbf651343520bf6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item db157abafdee4ed188c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'db157abafdee4ed188cd4455bcd6a64a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item db157abafdee4ed188c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'db157abafdee4ed188cd4455bcd6a64a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7cde06f7765745cd8fb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7cde06f7765745cd8fbf651343520bf6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *36
                - *59
                - [&68 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&69 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&70 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&71 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *60
                - [*61, 7]
                - [*55, 8]
                - &73 [*62, 9]
                reached: 1
                exchanges: *34
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831477.8152013, length: 0.4523661136627197}
                  changes: *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9919}], [{Expiring: 9899}]], [[{Expiring: 9893}], [{Expiring: 9875}]], [[{Expiring: 9843}], [{Expiring: 9816}]], [[{Expiring: 9807}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &64 {order: [A, B], pauses: [*19, *11], swaps_workers: false}, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ae93332791c947febb5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae93332791c947febb524764ad4036d0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae93332791c947febb5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae93332791c947febb524764ad4036d0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4934aee6ad25401398d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4934aee6ad25401398dd0465959e91f8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4934aee6ad25401398d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4934aee6ad25401398dd0465959e91f8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *36
                - *37
                - *38
                - *65
                - [*54, 5]
                - [&81 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&82 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &83 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *34
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831478.3291814, length: 0.6769442558288574}
                  changes: *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9904}], [{Expiring: 9903}]], [[{Expiring: 9896}], [{Expiring: 9880}]], [[{Expiring: 9875}], [{Expiring: 9859}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9899}], [{Expiring: 9888}]], [[{Expiring: 9886}], [{Expiring: 9884}]], [[{Expiring: 9875}], [{Expiring: 9843}]], [[{Expiring: 9817}], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4d747e657cc24b2ca92\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4d747e657cc24b2ca92b532ce57089eb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ef6296b6da7746128ba\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ef6296b6da7746128ba75478cd0f2459', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - &77 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &78 {slot: B, statement: {Sql: [['UPDATE items SET stock = $1, fence = $2 WHERE id = 2 AND fence <= $3', ["4", "2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ef6296b6da7746128ba\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ef6296b6da7746128ba75478cd0f2459'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4d747e657cc24b2ca92\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4d747e657cc24b2ca92b532ce57089eb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *67
                - &79 [*68, 5]
                - &80 [*69, 6]
                - [*70, 7]
                - [*71, 8]
                - *72
                - *73
                reached: 1
                exchanges: [{slot: A, request: POST /fenced_write_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *20]
                endings: {A: *74, B: *4}
                logs: {}
                state:
                  clock: {start: 1798831479.090349, length: 0.42308568954467773}
                  changes: &84
                  - table: *5
                    row: ["2", "4", "2"]
                    count: 1
                  - *35
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2999}]], &75 [[{Expiring: 9946}], [{Expiring: 9946}]], [[{Expiring: 9943}], [{Expiring: 9942}]], [[Absent], [{Expiring: 3000}]], *75, [[{Expiring: 9937}], [{Expiring: 9935}]], [[{Expiring: 9932}], [{Expiring: 9921}]], [[{Expiring: 9907}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &76 {order: [A, B], pauses: [*18, *13], swaps_workers: false}, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 91c6fc14ea03490c971\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "91c6fc14ea03490c971418a0c9c797c6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6b5abd7c52e042b9af6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6b5abd7c52e042b9af6e12074b954b10", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *77
                - *78
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 91c6fc14ea03490c971\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "91c6fc14ea03490c971418a0c9c797c6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6b5abd7c52e042b9af6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6b5abd7c52e042b9af6e12074b954b10"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &87 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace: &88
                - *36
                - *37
                - *38
                - *67
                - *79
                - *80
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*81, 8]
                - [*82, 7]
                - *83
                reached: 2
                exchanges: *34
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831480.0004146, length: 0.6357197761535645}
                  changes: *84
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9921}], [{Expiring: 9918}]], [[{Expiring: 9917}], [{Expiring: 9908}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9923}], [{Expiring: 9919}]], [[{Expiring: 9913}], [{Expiring: 9899}]], [[{Expiring: 9897}], [{Expiring: 9889}]], [[{Expiring: 9833}], [{Expiring: 9826}]], [[{Expiring: 9811}], [{Expiring: 9775}]], [[{Expiring: 9723}], [Absent]]]
            has_references: true
          - trial: {plan: *76, conditions: *52, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 53cd0640136f4656a9f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "53cd0640136f4656a9f03477a02aee7f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4c1d73c9f6be4170b51\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4c1d73c9f6be4170b51b83a4ee717578", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 53cd0640136f4656a9f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "53cd0640136f4656a9f03477a02aee7f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *85
                trace: *86
                reached: 1
                exchanges: *57
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798831481.653354, length: 0.23867559432983398}
                  changes: *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9955}], [{Expiring: 9955}]], [[{Expiring: 9946}], [{Expiring: 9939}]], [[{Expiring: 9883}], [{Expiring: 9876}]], [[{Expiring: 9851}], [{Expiring: 9834}]], [[{Expiring: 9817}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: *63, is_replay: true}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5dc8aac91edf4036a25\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5dc8aac91edf4036a25f064895aaa153", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c45cf0aecdba4ac0bdb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c45cf0aecdba4ac0bdb642d91fc02ae1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *77
                - *78
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5dc8aac91edf4036a25\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5dc8aac91edf4036a25f064895aaa153"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c45cf0aecdba4ac0bdb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c45cf0aecdba4ac0bdb642d91fc02ae1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *87
                trace: *88
                reached: 2
                exchanges: *34
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831481.9507341, length: 0.45417165756225586}
                  changes: *84
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2984}]], [[{Expiring: 9942}], [{Expiring: 9937}]], [[{Expiring: 9919}], [{Expiring: 9910}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9950}], [{Expiring: 9940}]], [[{Expiring: 9937}], [{Expiring: 9924}]], [[{Expiring: 9913}], [{Expiring: 9889}]], [[{Expiring: 9880}], [{Expiring: 9876}]], [[{Expiring: 9856}], [{Expiring: 9820}]], [[{Expiring: 9805}], [Absent]]]
            has_references: true
          - trial: {plan: *53, conditions: &93 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ae4aed0eb19747be87a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae4aed0eb19747be87a5d372a4695000', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fe6d4838f93d453883b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fe6d4838f93d453883bf9381ae325d11', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *89
                - *90
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae4aed0eb19747be87a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae4aed0eb19747be87a5d372a4695000'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *91
                trace: *92
                reached: 1
                exchanges: *57
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798831482.6198099, length: 0.46898841857910156}
                  changes: *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15985}], [{Expiring: 15984}]], [[{Expiring: 15968}], [{Expiring: 15913}]], [[{Expiring: 15901}], [{Expiring: 15895}]], [[{Expiring: 15877}], [{Expiring: 15870}]], [[{Expiring: 15821}], [Absent]]]
            has_references: false
          - trial: {plan: *53, conditions: &94 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9866d31a50fc4b0d84e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9866d31a50fc4b0d84ea1ca5cb50357d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item af052743fcbd4111a69\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'af052743fcbd4111a6915a5fbb7548a2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *89
                - *90
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9866d31a50fc4b0d84e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9866d31a50fc4b0d84ea1ca5cb50357d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *91
                trace: *92
                reached: 1
                exchanges: &95 [*21, {slot: B, request: POST /fenced_write_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &96 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:43,415] ERROR in app: Exception on /fenced_write_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 226, in <lambda>\n    combine(\"fenced_write_only\", contextlib.nullcontext, lambda: fence(False))\n                                                                 ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 208, in fence\n    with lease(), connect(autocommit=True) as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:43] \"\e[35m\e[1mPOST /fenced_write_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831483.2147758, length: 0.4719393253326416}
                  changes: *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15988}], [{Expiring: 15988}]], [[{Expiring: 15919}], [{Expiring: 15918}]], [[{Expiring: 15915}], [{Expiring: 15910}]], [[{Expiring: 15908}], [{Expiring: 15898}]], [[{Expiring: 15886}], [Absent]]]
            has_references: false
          - trial: {plan: *53, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d511384ff4874fac9f4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd511384ff4874fac9f4281802c6bf85f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item df20b082475943a19b6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'df20b082475943a19b64b52855f9b1e3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *89
                - *90
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d511384ff4874fac9f4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd511384ff4874fac9f4281802c6bf85f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *91
                trace: *92
                reached: 1
                exchanges: *95
                endings: *96
                logs:
                  B: "[2027-01-01 19:24:43,915] ERROR in app: Exception on /fenced_write_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 226, in <lambda>\n    combine(\"fenced_write_only\", contextlib.nullcontext, lambda: fence(False))\n                                                                 ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 208, in fence\n    with lease(), connect(autocommit=True) as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:43] \"\e[35m\e[1mPOST /fenced_write_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831483.7713268, length: 0.3587369918823242}
                  changes: *39
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15988}], [{Expiring: 15986}]], [[{Expiring: 15968}], [{Expiring: 15967}]], [[{Expiring: 15965}], [{Expiring: 15962}]], [[{Expiring: 15959}], [{Expiring: 15953}]], [[{Expiring: 15946}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*15, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 208, function: fence, is_package: false}, &98 {file: shop.py, line: 226, function: null, is_package: false}, &99 {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
          "5":
            was_tried: true
            traces:
            - [*17, [&100 {file: shop.py, line: 43, function: stock, is_package: false}, {file: shop.py, line: 216, function: fence, is_package: false}, *98, *99]]
            - [*18, [{file: shop.py, line: 218, function: fence, is_package: false}, *98, *99]]
            naming_table: [[3463327077, *100]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
