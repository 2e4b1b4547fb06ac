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
      serial: &40
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7222883d84304471acf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7222883d84304471acf8bc099340e680", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7222883d84304471acf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7222883d84304471acf8bc099340e680"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 93612ad53fe4462f9c0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "93612ad53fe4462f9c0e09b399c18f26", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 93612ad53fe4462f9c0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "93612ad53fe4462f9c0e09b399c18f26"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &35 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: &34 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&38 {slot: A, request: POST /lease_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /lease_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &33 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798795084.7046006, length: 0.5279495716094971}
          changes:
          - &19
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &20
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &21 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [14228, 17205, 21284, 29884, 32835, 33465, 33617, 34131, 34461, 34497, 34661, 37009, 40149, 40569, 40919, 41137, 41457, 43119, 43393, 45285, 46305, 46655]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 10ad2959131e4722810\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "10ad2959131e47228103bd986b81318f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 10ad2959131e4722810\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "10ad2959131e47228103bd986b81318f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 69ad44b9f358471d8f2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "69ad44b9f358471d8f2dbbba9370cf43", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 69ad44b9f358471d8f2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "69ad44b9f358471d8f2dbbba9370cf43"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &51 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &52 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&57 {slot: B, request: POST /lease_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &56 {slot: A, request: POST /lease_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &58 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798795085.3883164, length: 0.6660709381103516}
          changes:
          - *19
          - *20
          - {table: *21, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aaae787ee03c414ca09\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'aaae787ee03c414ca09ffe065458906a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aaae787ee03c414ca09\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aaae787ee03c414ca09ffe065458906a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4472fbbac3c1492a992\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4472fbbac3c1492a992707b924b34dca", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4472fbbac3c1492a992\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4472fbbac3c1492a992707b924b34dca"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798795086.1462107, length: 0.4910731315612793}
          changes:
          - *19
          - *20
          - {table: *21, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7d8a0a3c6a534a8b9a5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7d8a0a3c6a534a8b9a5ee77685d18121", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5fa51374db064aa28aa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5fa51374db064aa28aa22876d5183b58", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7d8a0a3c6a534a8b9a5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7d8a0a3c6a534a8b9a5ee77685d18121"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *35
            - *36
            - [&43 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&44 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &45 [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &46 [&54 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &47 [&55 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &48 [*38, {slot: B, request: POST /lease_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &49 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798795086.7446527, length: 0.3723289966583252}
              changes:
              - *19
              - *20
              - {table: *21, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: [[lease-expired, 0, {window_end: null, sources: &77 {was_tried: true, traces: [[*34, [&39 {file: shop.py, line: 57, function: unguarded, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]], naming_table: [[3930722962, *39]]}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *40
        order_varies: false
        entries:
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3ae517d5077a4f25811\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3ae517d5077a4f258110e81811189102", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3ae517d5077a4f25811\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3ae517d5077a4f258110e81811189102"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d2f765423f2d401f844\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd2f765423f2d401f844766cf886da54c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d2f765423f2d401f844\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd2f765423f2d401f844766cf886da54c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798795092.902103, length: 0.2674591541290283}
              changes:
              - *19
              - *20
              - {table: *21, row: ["15", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 718bedb8be444942ae6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "718bedb8be444942ae641743eca758c6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 718bedb8be444942ae6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "718bedb8be444942ae641743eca758c6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bf7006015cba46579f7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bf7006015cba46579f7df646d7b1e34e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bf7006015cba46579f7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bf7006015cba46579f7df646d7b1e34e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798795096.9418623, length: 0.16798615455627441}
              changes:
              - *19
              - *20
              - {table: *21, row: ["19", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *23, conditions: &41 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c70d10ed8f164096b28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c70d10ed8f164096b28563fa5c56f883', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c70d10ed8f164096b28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c70d10ed8f164096b28563fa5c56f883'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4db069eeccf1411f874\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4db069eeccf1411f87491fbd0c19b4aa", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4db069eeccf1411f874\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4db069eeccf1411f87491fbd0c19b4aa"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *30
                trace: *31
                reached: 0
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798795089.7275863, length: 0.6936256885528564}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9905}], [{Expiring: 9889}]], [[{Expiring: 9886}], [{Expiring: 9862}]], [[{Expiring: 9858}], [{Expiring: 9842}]], [[{Expiring: 9839}], [{Expiring: 9836}]], [[{Expiring: 9823}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9896}], [{Expiring: 9822}]], [[{Expiring: 9800}], [{Expiring: 9780}]], [[{Expiring: 9763}], [Absent]]]
            has_references: false
          - trial: {plan: &42 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 26dbaf3cebfb4da5892\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "26dbaf3cebfb4da58924352f1623bff8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9fc8ab022ffc4fcfa5f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9fc8ab022ffc4fcfa5fd8c15fd939e17", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 26dbaf3cebfb4da5892\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "26dbaf3cebfb4da58924352f1623bff8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - &50 [*43, 2]
                - &53 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*44, 3]
                - *45
                - *46
                - *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798795090.5218308, length: 0.6481292247772217}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9829}], [{Expiring: 9827}]], [[{Expiring: 9752}], [{Expiring: 9725}]], [[{Expiring: 9691}], [{Expiring: 9645}]], [[{Expiring: 9627}], [{Expiring: 9617}]], [[{Expiring: 9588}], [{Expiring: 9570}]], [[{Expiring: 9551}], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: &59 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 05ae196c43854a19803\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "05ae196c43854a19803cda0f6bc00793", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f63fc798770b47ac945\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f63fc798770b47ac94532146b5d03781', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &61 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &62 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &63 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f63fc798770b47ac945\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f63fc798770b47ac94532146b5d03781'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 05ae196c43854a19803\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "05ae196c43854a19803cda0f6bc00793"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *35
                - *50
                - [&66 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&67 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *53
                - [*54, 8]
                - [*55, 9]
                reached: 1
                exchanges: [*56, *57]
                endings: *58
                logs: {}
                state:
                  clock: {start: 1798795091.203632, length: 0.7538247108459473}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9865}], [{Expiring: 9853}]], [[{Expiring: 9829}], [{Expiring: 9813}]], [[{Expiring: 9793}], [{Expiring: 9773}]], [[{Expiring: 9771}], [{Expiring: 9768}]], [[{Expiring: 9741}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &60 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a982b1529da74da5901\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a982b1529da74da59012da2be509e5ef', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 20d11c37e03e44aba17\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "20d11c37e03e44aba17d9338881b4e97", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *61
                - *62
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a982b1529da74da5901\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a982b1529da74da59012da2be509e5ef'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *63
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 20d11c37e03e44aba17\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "20d11c37e03e44aba17d9338881b4e97"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &70 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &71
                - *35
                - *36
                - *64
                - *65
                - &68 [*43, 5]
                - [*66, 6]
                - [*67, 7]
                - &69 [*54, 4]
                - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &72 [*38, *57]
                endings: &73 {A: *18, B: *18}
                logs: {}
                state:
                  clock: {start: 1798795092.023415, length: 0.8135762214660645}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["13", "1"], count: 1}
                  - {table: *21, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9916}], [{Expiring: 9892}]], [[{Expiring: 9877}], [{Expiring: 9850}]], [[{Expiring: 9817}], [{Expiring: 9799}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9926}], [{Expiring: 9908}]], [[{Expiring: 9884}], [{Expiring: 9869}]], [[{Expiring: 9833}], [{Expiring: 9816}]], [[{Expiring: 9795}], [{Expiring: 9780}]], [[{Expiring: 9764}], [{Expiring: 9759}]], [[{Expiring: 9750}], [{Expiring: 9739}]], [[{Expiring: 9720}], [Absent]]]
            has_references: true
          - trial: {plan: *60, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f2a214698fb54ffba08\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f2a214698fb54ffba0823a0c6aa12e55', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ded792ff0e09447a96b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ded792ff0e09447a96b0863827ff013f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f2a214698fb54ffba08\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f2a214698fb54ffba0823a0c6aa12e55'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - *36
                - *64
                - *65
                - *68
                - *69
                - *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798795093.2338064, length: 0.3170182704925537}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9953}], [{Expiring: 9950}]], [[{Expiring: 9942}], [{Expiring: 9935}]], [[{Expiring: 9929}], [{Expiring: 9924}]], [[{Expiring: 9868}], [{Expiring: 9866}]], [[{Expiring: 9829}], [{Expiring: 9823}]], [[{Expiring: 9809}], [Absent]]]
            has_references: false
          - trial: {plan: *60, conditions: &74 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: true}, is_replay: true}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6843046a8b6c4d40ab8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6843046a8b6c4d40ab876eb4753396e9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2282dabbb0174c5f915\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2282dabbb0174c5f9157db4c1b1f08cb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *61
                - *62
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6843046a8b6c4d40ab8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6843046a8b6c4d40ab876eb4753396e9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *63
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2282dabbb0174c5f915\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2282dabbb0174c5f9157db4c1b1f08cb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: *72
                endings: *73
                logs: {}
                state:
                  clock: {start: 1798795093.6477337, length: 3.262547016143799}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["17", "1"], count: 1}
                  - {table: *21, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: [!bytes 'shop:item']
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 2927}], [{Expiring: 2915}]], [[{Expiring: 2910}], [{Expiring: 2892}]], [[{Expiring: 2884}], [{Expiring: 2873}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 2969}], [{Expiring: 2964}]], [[{Expiring: 2963}], [{Expiring: 2957}]], [[{Expiring: 2943}], [{Expiring: 2934}]], [[{Expiring: 2923}], [{Expiring: 2922}]], [[{Expiring: 2906}], [{Expiring: 2897}]], [[{Expiring: 2893}], [{Expiring: 2889}]], [[{Expiring: 2881}], [Absent]]]
            has_references: true
          - trial: {plan: &75 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 12469266eea744be9af\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "12469266eea744be9afc1e27fbe25ce8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 12469266eea744be9af\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "12469266eea744be9afc1e27fbe25ce8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f052f616195a4ccabf9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f052f616195a4ccabf933cc7fbf83442', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f052f616195a4ccabf9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f052f616195a4ccabf933cc7fbf83442'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *35
                - *36
                - *64
                - *65
                - *76
                - [*43, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798795097.1926367, length: 0.19994783401489258}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9977}], [{Expiring: 9975}]], [[{Expiring: 9973}], [{Expiring: 9969}]], [[{Expiring: 9967}], [{Expiring: 9966}]], [[{Expiring: 9964}], [{Expiring: 9964}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9980}], [{Expiring: 9979}]], [[{Expiring: 9968}], [{Expiring: 9966}]], [[{Expiring: 9963}], [{Expiring: 9962}]], [[{Expiring: 9958}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "3": *77
        failure: null
  unchecked: []
  independent: []
  aborted: null
