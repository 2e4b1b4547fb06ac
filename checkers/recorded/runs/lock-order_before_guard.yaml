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
      serial: &34
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3b2a4cdcd5004274811\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3b2a4cdcd50042748119c25aaad8fd93", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3b2a4cdcd5004274811\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3b2a4cdcd50042748119c25aaad8fd93"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9fbd58eb60124785979\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9fbd58eb60124785979132feccd93dd1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9fbd58eb60124785979\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9fbd58eb60124785979132feccd93dd1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &27
        - &31 [{id: &12 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [{id: &13 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [{id: &52 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &70 [{id: &30 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &14 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &28 [&53 {slot: A, request: POST /order_before_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /order_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &29 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798831629.2771804, length: 0.46438097953796387}
          changes:
          - &17
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &18
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &19 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [18405, 21585, 27970, 28913, 33367, 34935, 35085, 36021, 36877, 38047, 38089, 38707, 39367, 40021, 41519, 41919, 42595, 43405, 43825, 44687, 45627, 46035]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 36f7ed07b5ef4c4881b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "36f7ed07b5ef4c4881b56120f04a7fb2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 36f7ed07b5ef4c4881b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "36f7ed07b5ef4c4881b56120f04a7fb2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 61f24def275945f19e4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "61f24def275945f19e4867b9ee9cf4fb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 61f24def275945f19e4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "61f24def275945f19e4867b9ee9cf4fb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &41
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &44 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &45 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &42 [&46 {slot: B, request: POST /order_before_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &67 {slot: A, request: POST /order_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &43 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798831629.8228314, length: 0.44284510612487793}
          changes:
          - *17
          - *18
          - {table: *19, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5d32191eb7d247ee9aa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5d32191eb7d247ee9aacb45bdcfe5ae6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5d32191eb7d247ee9aa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5d32191eb7d247ee9aacb45bdcfe5ae6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ed2a89f6524b4e4e85d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ed2a89f6524b4e4e85dd9ff0ad3731eb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ed2a89f6524b4e4e85d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ed2a89f6524b4e4e85dd9ff0ad3731eb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *29
        logs: {}
        state:
          clock: {start: 1798831630.3429232, length: 0.5028035640716553}
          changes:
          - *17
          - *18
          - {table: *19, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5512543025354af08b8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5512543025354af08b871cbc7ca9a6ef", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fbac479ff6d94bf495d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fbac479ff6d94bf495dbce2dc2dbd321', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5512543025354af08b8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5512543025354af08b871cbc7ca9a6ef"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
            trace:
            - *31
            - *32
            - *33
            - &75 [&61 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &80 [&62 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &63 [&66 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798831630.9321094, length: 0.3566443920135498}
              changes:
              - *17
              - *18
              - {table: *19, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
        serial: *34
        order_varies: false
        entries:
        - Reference:
            plan: *35
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2d25eae2da8f4da797b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2d25eae2da8f4da797babca15b23eeb8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2d25eae2da8f4da797b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2d25eae2da8f4da797babca15b23eeb8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bada5bebc0864642b92\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bada5bebc0864642b929c6e89f96785b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bada5bebc0864642b92\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bada5bebc0864642b929c6e89f96785b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *40
            trace: *41
            reached: 0
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831636.3924637, length: 0.5682203769683838}
              changes:
              - *17
              - *18
              - {table: *19, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &47 {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 37f970bb98a441c5b01\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "37f970bb98a441c5b01e26369c561260", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 37f970bb98a441c5b01\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "37f970bb98a441c5b01e26369c561260"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
            trace: &49
            - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: &50 [*46]
            endings: &51 {B: *16}
            logs: {}
            state:
              clock: {start: 1798831637.00013, length: 0.18688130378723145}
              changes:
              - *17
              - *18
              - {table: *19, row: ["17", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *47
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2a3567676603464a97f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2a3567676603464a97f478cd690f777d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2a3567676603464a97f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2a3567676603464a97f478cd690f777d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *48
            trace: *49
            reached: 0
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798831637.262767, length: 0.32424426078796387}
              changes:
              - *17
              - *18
              - {table: *19, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *35
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item da277062af79465c833\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'da277062af79465c83392fa21d0d396e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item da277062af79465c833\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'da277062af79465c83392fa21d0d396e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 742ab2b5a6514a6cafb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "742ab2b5a6514a6cafbc2e96a0058fe7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 742ab2b5a6514a6cafb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "742ab2b5a6514a6cafbc2e96a0058fe7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *40
            trace: *41
            reached: 0
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831638.3266654, length: 0.312330961227417}
              changes:
              - *17
              - *18
              - {table: *19, row: ["21", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &54 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 800b5bd0dac84c12ba6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "800b5bd0dac84c12ba653e97cceef9ac", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 800b5bd0dac84c12ba6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "800b5bd0dac84c12ba653e97cceef9ac"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace: &56
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *52, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: &57 [*53]
            endings: &58 {A: *16}
            logs: {}
            state:
              clock: {start: 1798831638.871885, length: 0.18720650672912598}
              changes:
              - *17
              - *18
              - {table: *19, row: ["24", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *54
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c0e4a7149cad4e8c93e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c0e4a7149cad4e8c93ec99c391b76c64', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c0e4a7149cad4e8c93e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c0e4a7149cad4e8c93ec99c391b76c64'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *55
            trace: *56
            reached: 0
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798831639.120622, length: 0.12012767791748047}
              changes:
              - *17
              - *18
              - {table: *19, row: ["25", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *21
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ef8ed664bdd448418e9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ef8ed664bdd448418e9da67deb2251ab', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ef8ed664bdd448418e9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ef8ed664bdd448418e9da67deb2251ab'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f3eddc11afc24c19bbe\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f3eddc11afc24c19bbe9dced33d6ff56', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f3eddc11afc24c19bbe\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f3eddc11afc24c19bbe9dced33d6ff56'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *26
            trace: *27
            reached: 0
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798831639.2786984, length: 0.18607020378112793}
              changes:
              - *17
              - *18
              - {table: *19, row: ["26", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *21, conditions: &59 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e6d1c1011c5d428aa46\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e6d1c1011c5d428aa46147b1c1df9421', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e6d1c1011c5d428aa46\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e6d1c1011c5d428aa46147b1c1df9421'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 29d13680c85b4234931\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "29d13680c85b4234931d68da14f30f1a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 29d13680c85b4234931\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "29d13680c85b4234931d68da14f30f1a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *26
                trace: *27
                reached: 0
                exchanges: [*53, {slot: B, request: POST /order_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
                endings: *29
                logs: {}
                state:
                  clock: {start: 1798831633.496707, length: 0.4496033191680908}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9914}], [{Expiring: 9907}]], [[{Expiring: 9898}], [{Expiring: 9885}]], [[{Expiring: 9873}], [{Expiring: 9862}]], [[{Expiring: 9854}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9921}], [{Expiring: 9913}]], [[{Expiring: 9905}], [Absent]]]
            has_references: false
          - trial: {plan: &60 {order: [A, B], pauses: [*13], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 22e76beda4c948e3ad6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "22e76beda4c948e3ad67e6947e4692a5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c1bf7246dcce4a6880f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c1bf7246dcce4a6880fca03ef5e7d3f1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 22e76beda4c948e3ad6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "22e76beda4c948e3ad67e6947e4692a5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace:
                - *31
                - &64 [*61, 2]
                - &65 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&84 {id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - &94 [*62, 4]
                - *63
                reached: 1
                exchanges: *28
                endings: *29
                logs: {}
                state:
                  clock: {start: 1798831633.9780283, length: 0.49559736251831055}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 2987}]], [[{Expiring: 9729}], [{Expiring: 9712}]], [[{Expiring: 9694}], [{Expiring: 9681}]], [[{Expiring: 9656}], [{Expiring: 9644}]], [[{Expiring: 9643}], [{Expiring: 9641}]], [[{Expiring: 9631}], [Absent]]]
            has_references: false
          - trial: {plan: *60, conditions: &68 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8e783233aca0402588d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8e783233aca0402588d4efeaf38c0ffa", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a4be390bcfea43618df\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a4be390bcfea43618df2bfd0dfb0260b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &72 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &73 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &74 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a4be390bcfea43618df\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a4be390bcfea43618df2bfd0dfb0260b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8e783233aca0402588d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8e783233aca0402588d4efeaf38c0ffa"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *31
                - *64
                - [&76 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&77 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&78 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&79 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *65
                - [*66, 7]
                reached: 1
                exchanges: &81 [*67, *46]
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831634.5006323, length: 0.5969152450561523}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2991}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9876}], [{Expiring: 9873}]], [[{Expiring: 9860}], [{Expiring: 9847}]], [[{Expiring: 9841}], [{Expiring: 9834}]], [[{Expiring: 9828}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*14, *10], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 940fb488a8e441438b1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "940fb488a8e441438b1f4bc665f6b18d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 940fb488a8e441438b1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "940fb488a8e441438b1f4bc665f6b18d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0e0dba452c8f43ebbd4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0e0dba452c8f43ebbd4e1fa3be650515", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0e0dba452c8f43ebbd4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0e0dba452c8f43ebbd4e1fa3be650515"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *31
                - *32
                - *33
                - *70
                - [*61, 5]
                - [&90 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&91 {id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *28
                endings: *29
                logs: {}
                state:
                  clock: {start: 1798831635.1763823, length: 0.2695119380950928}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9981}], [{Expiring: 9979}]], [[{Expiring: 9978}], [{Expiring: 9971}]], [[{Expiring: 9970}], [{Expiring: 9965}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9957}], [{Expiring: 9947}]], [[{Expiring: 9939}], [{Expiring: 9931}]], [[{Expiring: 9918}], [Absent]]]
            has_references: false
          - trial: {plan: *71, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9dc9158d13854ec299c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9dc9158d13854ec299c93f7e2bb930d2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - &83 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &87 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b57ee3e10bb546f6a67\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b57ee3e10bb546f6a67028495658a0dc', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *72
                - *73
                - *74
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b57ee3e10bb546f6a67\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b57ee3e10bb546f6a67028495658a0dc'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9dc9158d13854ec299c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9dc9158d13854ec299c93f7e2bb930d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *31
                - *32
                - *33
                - *75
                - &88 [*76, 5]
                - &89 [*77, 6]
                - [*78, 7]
                - [*79, 8]
                - *80
                - &85 [*66, 9]
                reached: 1
                exchanges: *81
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831635.484923, length: 0.8198363780975342}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["14", "1"], count: 1}
                  - {table: *19, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9902}], [{Expiring: 9886}]], [[{Expiring: 9885}], [{Expiring: 9875}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9817}], [{Expiring: 9811}]], [[{Expiring: 9747}], [{Expiring: 9737}]], [[{Expiring: 9733}], [{Expiring: 9708}]], [[{Expiring: 9704}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &82 {order: [A, B], pauses: [*52], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 191de6f0e437429f853\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "191de6f0e437429f853132662e1cab06", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a42070f6c1d449ccb18\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a42070f6c1d449ccb1850f9d307f013c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *72
                - *73
                - *74
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a42070f6c1d449ccb18\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a42070f6c1d449ccb1850f9d307f013c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *83
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 191de6f0e437429f853\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "191de6f0e437429f853132662e1cab06"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *31
                - *32
                - &92 [*61, 3]
                - [*76, 4]
                - [*77, 5]
                - [*78, 6]
                - [*79, 7]
                - &93 [*84, 2]
                - [*62, 8]
                - *85
                reached: 1
                exchanges: *81
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831637.7004547, length: 0.5768351554870605}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["19", "1"], count: 1}
                  - {table: *19, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9916}], [{Expiring: 9913}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9852}], [{Expiring: 9841}]], [[{Expiring: 9831}], [{Expiring: 9817}]], [[{Expiring: 9809}], [{Expiring: 9796}]], [[{Expiring: 9776}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &86 {order: [A, B], pauses: [*30, *45], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *86
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85c17d09781b4e22b6d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "85c17d09781b4e22b6d3d0be413bf7b6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d96827ee21254077858\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd96827ee2125407785855432b3143fb1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *72
                - *73
                - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *87, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 85c17d09781b4e22b6d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "85c17d09781b4e22b6d3d0be413bf7b6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d96827ee21254077858\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd96827ee2125407785855432b3143fb1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *31
                - *32
                - *33
                - *75
                - *88
                - *89
                - [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*90, 8]
                - [{id: *45, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*91, 9]
                reached: 2
                exchanges: *28
                endings: *29
                logs: {}
                state:
                  clock: {start: 1798831638.7117193, length: 0.1329784393310547}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["22", "1"], count: 1}
                  - {table: *19, row: ["23", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9983}], [{Expiring: 9979}]], [[{Expiring: 9978}], [{Expiring: 9970}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9982}], [{Expiring: 9980}]], &102 [[{Expiring: 9979}], [{Expiring: 9975}]], [[{Expiring: 9975}], [{Expiring: 9973}]], [[{Expiring: 9969}], [{Expiring: 9967}]], [[{Expiring: 9963}], [{Expiring: 9962}]], [[{Expiring: 9958}], [Absent]]]
            has_references: true
          - trial: {plan: *82, conditions: &95 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1c1ad3126b34471da5f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1c1ad3126b34471da5f33de89b712ab9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bef2c989fab3413ab62\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bef2c989fab3413ab629bdff4506be27', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1c1ad3126b34471da5f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1c1ad3126b34471da5f33de89b712ab9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &96 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &97
                - *31
                - *32
                - *92
                - *93
                - *94
                - *63
                reached: 1
                exchanges: *28
                endings: *29
                logs: {}
                state:
                  clock: {start: 1798831639.5140328, length: 0.09980392456054688}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["27", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9984}], [{Expiring: 9981}]], [[{Expiring: 15987}], [{Expiring: 15986}]], [[{Expiring: 15981}], [{Expiring: 15977}]], [[{Expiring: 15976}], [{Expiring: 15975}]], [[{Expiring: 15968}], [Absent]]]
            has_references: false
          - trial: {plan: *82, conditions: &98 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f4e0b9ffbaa24774b23\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f4e0b9ffbaa24774b237c226880225c9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 44912b0593e9474e8df\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "44912b0593e9474e8df6b5a83156aa7a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f4e0b9ffbaa24774b23\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f4e0b9ffbaa24774b237c226880225c9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: &99
                - *53
                - slot: B
                  request: POST /order_before_guard
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &100 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:27:19,710] ERROR in app: Exception on /order_before_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:27:19] \"\e[35m\e[1mPOST /order_before_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831639.6319335, length: 0.2631363868713379}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["28", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *98
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9974}], [{Expiring: 9970}]], [[{Expiring: 15989}], [{Expiring: 15989}]], [[{Expiring: 15975}], [{Expiring: 15971}]], [[{Expiring: 15970}], [{Expiring: 15969}]], [[{Expiring: 15964}], [Absent]]]
            has_references: false
          - trial: {plan: *82, conditions: &101 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2bc67080fb29479f87d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2bc67080fb29479f87d0944249bd9ff6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 73bb662a786e40339e8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "73bb662a786e40339e85829bc99cd614", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2bc67080fb29479f87d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2bc67080fb29479f87d0944249bd9ff6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: *99
                endings: *100
                logs:
                  B: "[2027-01-01 19:27:20,024] ERROR in app: Exception on /order_before_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:27:20] \"\e[35m\e[1mPOST /order_before_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831639.9279072, length: 0.2867276668548584}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["29", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [{Expiring: 2999}]], *102, [[{Expiring: 15987}], [{Expiring: 15985}]], [[{Expiring: 15971}], [{Expiring: 15964}]], [[{Expiring: 15963}], [{Expiring: 15961}]], [[{Expiring: 15959}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*12, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*13, [&104 {file: shop.py, line: 43, function: stock, is_package: false}, {file: shop.py, line: 145, function: order_first, is_package: false}, &103 {file: shop.py, line: 156, function: view, is_package: false}]], [*30, [&105 {file: shop.py, line: 148, function: order_first, is_package: false}, *103]]]
            naming_table: [[3463327077, *104], [1729283829, *105]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
