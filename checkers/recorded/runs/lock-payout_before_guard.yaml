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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [8, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &39
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 04249d017f844b77bef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "04249d017f844b77bef43bb947504ce2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &6 {Call: {name: POST /payouts, text: 'stub: POST /payouts amount=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 04249d017f844b77bef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "04249d017f844b77bef43bb947504ce2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e5a36fdefc4149a5a09\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e5a36fdefc4149a5a096d1f333d20a60', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e5a36fdefc4149a5a09\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e5a36fdefc4149a5a096d1f333d20a60'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &30
        - &34 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &36 [{id: &40 {actor: A, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &81 [{id: &33 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &82 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &83 [{id: &38 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &15 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &31 [&41 {slot: A, request: POST /payout_before_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /payout_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &32 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798831642.4856064, length: 0.20868182182312012}
          changes:
          - &18
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &19
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &20 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_50a8f615a0c50763f82ec31d\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [20428, 22382, 24274, 27415, 33461, 33717, 34311, 35345, 36181, 36397, 37039, 39121, 39427, 39641, 40421, 40567, 41713, 42729, 45423, 45777, 45929, 46639]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1d057f216e2f4c1cb3b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d057f216e2f4c1cb3b6b866943e3825", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1d057f216e2f4c1cb3b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1d057f216e2f4c1cb3b6b866943e3825"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 135a98c8eddb4b74a16\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "135a98c8eddb4b74a167118371bffec2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 135a98c8eddb4b74a16\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "135a98c8eddb4b74a167118371bffec2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &55
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &58 {actor: B, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &59 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &60 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &61 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &56 [&62 {slot: B, request: POST /payout_before_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &78 {slot: A, request: POST /payout_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &57 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1798831642.7271726, length: 0.2502131462097168}
          changes:
          - *18
          - *19
          - {table: *20, row: ["3", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_c52f3c26cc8f11c468f7fe05\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c2b399ba3dec424d81f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c2b399ba3dec424d81fd328c1fe7d4b9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c2b399ba3dec424d81f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c2b399ba3dec424d81fd328c1fe7d4b9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3c678a43372846be8ca\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3c678a43372846be8cacb89f3413f948", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3c678a43372846be8ca\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3c678a43372846be8cacb89f3413f948"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798831642.9874911, length: 0.24781036376953125}
          changes:
          - *18
          - *19
          - {table: *20, row: ["4", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_049cb40b9ffca40a0d827de7\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &100 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1110b75272e14e27975\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1110b75272e14e27975e1d05cc096f99", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 02b8fda98a484887ac0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "02b8fda98a484887ac0e08ebfbbd043a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1110b75272e14e27975\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1110b75272e14e27975e1d05cc096f99"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *34
            - *35
            - *36
            - &102 [&70 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &106 [&71 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &72 [&94 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &73 [&89 {id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &74 [&77 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798831643.2517846, length: 0.2111821174621582}
              changes:
              - *18
              - *19
              - {table: *20, row: ["5", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_a4bafae7dcbf20a5473a7422\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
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
        serial: *39
        order_varies: false
        entries:
        - Reference:
            plan: &42 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2a5e53e6ea444f0080f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2a5e53e6ea444f0080f5fbe657705c6b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2a5e53e6ea444f0080f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2a5e53e6ea444f0080f5fbe657705c6b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &44
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *40, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *37, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            - [{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 5]
            - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 6]
            reached: 0
            exchanges: &45 [*41]
            endings: &46 {A: *17}
            logs: {}
            state:
              clock: {start: 1798831647.2690923, length: 0.34880685806274414}
              changes:
              - *18
              - *19
              - {table: *20, row: ["15", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_0f713e69c193574cbb565c2f\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *42
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cfd7a158ed354b4fb57\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cfd7a158ed354b4fb577f8d1eb4cc393', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cfd7a158ed354b4fb57\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cfd7a158ed354b4fb577f8d1eb4cc393'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *43
            trace: *44
            reached: 0
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798831647.6935759, length: 0.36626625061035156}
              changes:
              - *18
              - *19
              - {table: *20, row: ["16", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_761b5e3b3bd7bf6e8199fb4a\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *22
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 29fb8a6659a84788aff\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "29fb8a6659a84788affca0d529b38846", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 29fb8a6659a84788aff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "29fb8a6659a84788affca0d529b38846"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 99f415263ac5429d835\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99f415263ac5429d8353164d1add99b0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 99f415263ac5429d835\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "99f415263ac5429d8353164d1add99b0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *29
            trace: *30
            reached: 0
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798831648.1715217, length: 0.34898900985717773}
              changes:
              - *18
              - *19
              - {table: *20, row: ["17", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_50029d7f0ee2aa8f88691972\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *22
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e20cd2520263450a8d3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e20cd2520263450a8d33a607a6f998b4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e20cd2520263450a8d3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e20cd2520263450a8d33a607a6f998b4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9b1c18d7c9384d3ea84\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9b1c18d7c9384d3ea845cad29bfb3ade", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9b1c18d7c9384d3ea84\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9b1c18d7c9384d3ea845cad29bfb3ade"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *29
            trace: *30
            reached: 0
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798831649.8324695, length: 0.9260463714599609}
              changes:
              - *18
              - *19
              - {table: *20, row: ["19", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_3845c15a5c9b8e92fec5975f\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *47
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item afa2e5f5a52f4cc78f8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'afa2e5f5a52f4cc78f879aca2e0764d8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item afa2e5f5a52f4cc78f8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'afa2e5f5a52f4cc78f879aca2e0764d8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 66b124d827b843b49bc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "66b124d827b843b49bccca53a3ad9f14", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 66b124d827b843b49bc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "66b124d827b843b49bccca53a3ad9f14"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *54
            trace: *55
            reached: 0
            exchanges: *56
            endings: *57
            logs: {}
            state:
              clock: {start: 1798831652.7036345, length: 1.0353407859802246}
              changes:
              - *18
              - *19
              - {table: *20, row: ["22", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_56094a5470219244df49ef63\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &63 {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 786ab8fef1d544a9bef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "786ab8fef1d544a9bef8117ad46ae1db", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 786ab8fef1d544a9bef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "786ab8fef1d544a9bef8117ad46ae1db"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace: &65
            - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *58, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *59, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *60, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            - [{id: *61, position: 0, pauses_before: 0, is_uncontended: true}, 5]
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 6]
            reached: 0
            exchanges: &66 [*62]
            endings: &67 {B: *17}
            logs: {}
            state:
              clock: {start: 1798831653.80548, length: 0.906137228012085}
              changes:
              - *18
              - *19
              - {table: *20, row: ["23", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_aa168b62bc57bd5066cc40c8\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *63
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1bc7b60a06c54542aa3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1bc7b60a06c54542aa3e0b556264b40a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1bc7b60a06c54542aa3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1bc7b60a06c54542aa3e0b556264b40a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *64
            trace: *65
            reached: 0
            exchanges: *66
            endings: *67
            logs: {}
            state:
              clock: {start: 1798831654.8750246, length: 0.7964332103729248}
              changes:
              - *18
              - *19
              - {table: *20, row: ["24", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_1f866664d40f02312c047b5a\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *22, conditions: &68 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *22
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 06767632676446bf960\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "06767632676446bf960584b4f0d25210", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 06767632676446bf960\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "06767632676446bf960584b4f0d25210"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d7693964afe24498a32\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd7693964afe24498a32f9e8251c90f7e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d7693964afe24498a32\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd7693964afe24498a32f9e8251c90f7e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *29
                trace: *30
                reached: 0
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831644.6432972, length: 0.3695197105407715}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["10", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_96f69c548b857f37c215cefa\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9935}], [{Expiring: 9933}]], [[{Expiring: 9895}], [{Expiring: 9891}]], [[{Expiring: 9834}], [{Expiring: 9830}]], [[{Expiring: 9821}], [{Expiring: 9819}]], [[{Expiring: 9813}], [{Expiring: 9812}]], [[{Expiring: 9787}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9959}], [{Expiring: 9954}]], [[{Expiring: 9942}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ecbf33330ab2416a90d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ecbf33330ab2416a90d7912bf379793d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4d38dbc048cb4a63a16\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4d38dbc048cb4a63a16d6161b7039568", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - &118 {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &119 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &120 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ecbf33330ab2416a90d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ecbf33330ab2416a90d7912bf379793d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *34
                - &75 [*70, 2]
                - &76 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&113 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - &123 [*71, 4]
                - *72
                - *73
                - *74
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831645.030942, length: 0.34120678901672363}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["11", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_b9fba8c7788b651b6c423a01\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9905}], [{Expiring: 9897}]], [[{Expiring: 9888}], [{Expiring: 9884}]], [[{Expiring: 9819}], [{Expiring: 9815}]], [[{Expiring: 9764}], [{Expiring: 9753}]], [[{Expiring: 9752}], [{Expiring: 9745}]], [[{Expiring: 9745}], [{Expiring: 9744}]], [[{Expiring: 9735}], [Absent]]]
            has_references: false
          - trial: {plan: *69, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 522e41837c784ed8a74\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "522e41837c784ed8a7451ab129933f9c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e31ffd21bc6042339b7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e31ffd21bc6042339b78516cd7d65b73', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &109 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &85 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &110 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &111 {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &112 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e31ffd21bc6042339b7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e31ffd21bc6042339b78516cd7d65b73'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 522e41837c784ed8a74\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "522e41837c784ed8a7451ab129933f9c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Ended: A}]
                trace:
                - *34
                - *75
                - [&86 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&87 {id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&88 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&103 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&104 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&105 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *76
                - [*77, 9]
                reached: 1
                exchanges: [*78, *62]
                endings: *57
                logs: {}
                state:
                  clock: {start: 1798831645.4014933, length: 0.5163350105285645}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["12", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_390cba59aa2aea00d095ec0b\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9951}], [{Expiring: 9939}]], [[{Expiring: 9787}], [{Expiring: 9786}]], [[{Expiring: 9736}], [{Expiring: 9716}]], [[{Expiring: 9704}], [{Expiring: 9700}]], [[{Expiring: 9699}], [{Expiring: 9698}]], [[{Expiring: 9693}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*15, *11], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f1a0c0b102664f02850\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f1a0c0b102664f02850a39364e880523', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f1a0c0b102664f02850\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f1a0c0b102664f02850a39364e880523'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e2b0dce663ad4f9db0e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e2b0dce663ad4f9db0ea5b6c3de5adcd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e2b0dce663ad4f9db0e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e2b0dce663ad4f9db0ea5b6c3de5adcd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *81
                - *82
                - *83
                - [*70, 7]
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831645.946024, length: 0.5996344089508057}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["13", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_fe5b9b3d33701dbc086aa2c4\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9937}], [{Expiring: 9921}]], [[{Expiring: 9855}], [{Expiring: 9848}]], [[{Expiring: 9772}], [{Expiring: 9757}]], [[{Expiring: 9756}], [{Expiring: 9753}]], [[{Expiring: 9750}], [{Expiring: 9749}]], [[Absent], [{Expiring: 2989}]], [[{Expiring: 9892}], [{Expiring: 9884}]], [[{Expiring: 9861}], [{Expiring: 9853}]], [[{Expiring: 9840}], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*38], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 15cf59bf90a246ffb36\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "15cf59bf90a246ffb36501e16ecf7e2e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 529a9c9002f548e1a79\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "529a9c9002f548e1a791895fd6d39df8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &91 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - &92 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &101 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15cf59bf90a246ffb36\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15cf59bf90a246ffb36501e16ecf7e2e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &93 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 529a9c9002f548e1a79\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "529a9c9002f548e1a791895fd6d39df8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *81
                - *82
                - [*70, 6]
                - [*86, 7]
                - [*87, 8]
                - [*88, 9]
                - [*89, 5]
                - &95 [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - &96 [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - &97 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                reached: 1
                exchanges: &98 [*41, {slot: B, request: POST /payout_before_guard, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
                endings: &99 {A: *17, B: &107 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
                logs: {}
                state:
                  clock: {start: 1798831646.584637, length: 0.6462223529815674}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["14", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_b25c4d5913662a325de9f68f\",\"status\":\"succeeded\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_e278c8021568ed0f73eab24d\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9949}], [{Expiring: 9946}]], [[{Expiring: 9909}], [{Expiring: 9906}]], [[{Expiring: 9831}], [{Expiring: 9826}]], [[{Expiring: 9823}], [{Expiring: 9813}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9947}], [{Expiring: 9934}]], [[{Expiring: 9796}], [{Expiring: 9792}]], [[{Expiring: 9750}], [{Expiring: 9737}]], [[{Expiring: 9721}], [{Expiring: 9720}]], [[{Expiring: 9710}], [{Expiring: 9709}]], [[{Expiring: 9688}], [{Expiring: 9687}]], [[{Expiring: 9686}], [Absent]]]
            has_references: true
          - trial: {plan: &90 {order: [A, B], pauses: [*37], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0c801493a3a74fce90c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0c801493a3a74fce90c95a555cf2f563", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ec1fa3fb3b804db5995\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ec1fa3fb3b804db59954ae1a5b785a73', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *85
                - *92
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0c801493a3a74fce90c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0c801493a3a74fce90c95a555cf2f563"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *93
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec1fa3fb3b804db5995\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec1fa3fb3b804db59954ae1a5b785a73'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *81
                - [*70, 5]
                - [*86, 6]
                - [*87, 7]
                - [*88, 8]
                - [*94, 4]
                - [*89, 9]
                - *95
                - *96
                - *97
                reached: 1
                exchanges: *98
                endings: *99
                logs: {}
                state:
                  clock: {start: 1798831648.6139054, length: 1.0202422142028809}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["18", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_d29e74d0eb6012d6d83b695d\",\"status\":\"succeeded\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_6aec1ddfcfe32566cbcae643\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9920}], [{Expiring: 9904}]], [[{Expiring: 9791}], [{Expiring: 9787}]], [[{Expiring: 9716}], [{Expiring: 9706}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9895}], [{Expiring: 9892}]], [[{Expiring: 9729}], [{Expiring: 9724}]], [[{Expiring: 9653}], [{Expiring: 9638}]], [[{Expiring: 9610}], [{Expiring: 9602}]], [[{Expiring: 9574}], [{Expiring: 9572}]], [[{Expiring: 9556}], [{Expiring: 9552}]], [[{Expiring: 9536}], [{Expiring: 9528}]], [[{Expiring: 9504}], [Absent]]]
            has_references: true
          - trial: {plan: *100, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *100
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 48f66cec71394efdbd0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "48f66cec71394efdbd0ad36607c95d0e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *101, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1b8532e975ea40b9bd9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1b8532e975ea40b9bd9236efe0a013f4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *85
                - {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *93
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1b8532e975ea40b9bd9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1b8532e975ea40b9bd9236efe0a013f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 48f66cec71394efdbd0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "48f66cec71394efdbd0ad36607c95d0e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 3}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *34
                - *35
                - *36
                - *102
                - [*86, 5]
                - [*87, 6]
                - [*88, 7]
                - [*103, 8]
                - [*104, 9]
                - [*105, 10]
                - *106
                - &114 [*89, 11]
                - &115 [*77, 12]
                reached: 1
                exchanges: &116 [{slot: A, request: POST /payout_before_guard, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}, *62]
                endings: &117 {A: *107, B: *17}
                logs: {}
                state:
                  clock: {start: 1798831650.8908677, length: 0.9983394145965576}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["20", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_5e49b5900f58a5311d4c53d6\",\"status\":\"succeeded\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_e5e5582b93d8ebf65425a896\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9903}], [{Expiring: 9893}]], [[{Expiring: 9775}], [{Expiring: 9774}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9926}], [{Expiring: 9916}]], [[{Expiring: 9752}], [{Expiring: 9749}]], [[{Expiring: 9640}], [{Expiring: 9620}]], [[{Expiring: 9616}], [{Expiring: 9615}]], [[{Expiring: 9614}], [{Expiring: 9612}]], [[{Expiring: 9598}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &108 {order: [A, B], pauses: [*40], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 61e23ff39a934c978f8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "61e23ff39a934c978f8754a9210d9d87", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e10528ea4c554a77a5b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e10528ea4c554a77a5be629124bec2af', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *109
                - *85
                - *110
                - *111
                - *112
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e10528ea4c554a77a5b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e10528ea4c554a77a5be629124bec2af'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &124 {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *101, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &125 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 61e23ff39a934c978f8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "61e23ff39a934c978f8754a9210d9d87"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &126 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace: &127
                - *34
                - *35
                - &121 [*70, 3]
                - [*86, 4]
                - [*87, 5]
                - [*88, 6]
                - [*103, 7]
                - [*104, 8]
                - [*105, 9]
                - &122 [*113, 2]
                - [*71, 10]
                - *114
                - *115
                reached: 1
                exchanges: *116
                endings: *117
                logs: {}
                state:
                  clock: {start: 1798831651.9878707, length: 0.5230791568756104}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["21", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_be9088bf45c4fae9646b8c6a\",\"status\":\"succeeded\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_7c4f9d3bab7edd952655109b\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2984}]], [[{Expiring: 9956}], [{Expiring: 9952}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9970}], [{Expiring: 9968}]], [[{Expiring: 9921}], [{Expiring: 9920}]], [[{Expiring: 9901}], [{Expiring: 9893}]], [[{Expiring: 9891}], [{Expiring: 9890}]], [[{Expiring: 9887}], [{Expiring: 9886}]], [[{Expiring: 9877}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *108, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f48ce7912d834b81b4d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f48ce7912d834b81b4dc7df0ac55a13c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bbc4c863fd6d4be88c0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bbc4c863fd6d4be88c0031e9d1c94881', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f48ce7912d834b81b4d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f48ce7912d834b81b4dc7df0ac55a13c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &128 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace: &129
                - *34
                - *35
                - *121
                - *122
                - *123
                - *72
                - *73
                - *74
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831655.9045875, length: 0.7762453556060791}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["25", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_10bd343afd58713a8e74e429\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9864}], [{Expiring: 9832}]], [[{Expiring: 9620}], [{Expiring: 9610}]], [[{Expiring: 9588}], [{Expiring: 9580}]], [[{Expiring: 9405}], [{Expiring: 9381}]], [[{Expiring: 9376}], [{Expiring: 9361}]], [[{Expiring: 9355}], [{Expiring: 9353}]], [[{Expiring: 9343}], [Absent]]]
            has_references: false
          - trial: {plan: *108, conditions: *79, is_replay: true}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5742275d112d4f11ba8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5742275d112d4f11ba82f67fd1dac582", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6f30b8acbced4b51b35\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6f30b8acbced4b51b351209e537e0e1b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *109
                - *85
                - *110
                - *111
                - *112
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6f30b8acbced4b51b35\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6f30b8acbced4b51b351209e537e0e1b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *124
                - *125
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5742275d112d4f11ba8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5742275d112d4f11ba82f67fd1dac582"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *126
                trace: *127
                reached: 1
                exchanges: *116
                endings: *117
                logs: {}
                state:
                  clock: {start: 1798831656.8103187, length: 0.9944627285003662}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["26", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_9ba0f724921a616db3ff5c0f\",\"status\":\"succeeded\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_608d3812994ce722af5d1595\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9917}], [{Expiring: 9906}]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9946}], [{Expiring: 9944}]], [[{Expiring: 9770}], [{Expiring: 9769}]], [[{Expiring: 9698}], [{Expiring: 9685}]], [[{Expiring: 9680}], [{Expiring: 9679}]], [[{Expiring: 9677}], [{Expiring: 9675}]], [[{Expiring: 9666}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *108, conditions: &130 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d3e4d64f19a64700b28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd3e4d64f19a64700b281b63e230a5586', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6f3c08894ff94ea4901\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6f3c08894ff94ea4901022fd6cd9863e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d3e4d64f19a64700b28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd3e4d64f19a64700b281b63e230a5586'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *128
                trace: *129
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831658.3121378, length: 0.747478723526001}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["27", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_fadb6a461111b36725267232\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *130
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9850}], [{Expiring: 9845}]], [[{Expiring: 15977}], [{Expiring: 15936}]], [[{Expiring: 15900}], [{Expiring: 15888}]], [[{Expiring: 15769}], [{Expiring: 15760}]], [[{Expiring: 15759}], [{Expiring: 15751}]], [[{Expiring: 15750}], [{Expiring: 15749}]], [[{Expiring: 15748}], [Absent]]]
            has_references: false
          - trial: {plan: *108, conditions: &131 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3537c9e6736c4112b1f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3537c9e6736c4112b1f65f46fb1c6774", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 92cf590e5600450dbb2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "92cf590e5600450dbb2d67917d752daf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3537c9e6736c4112b1f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3537c9e6736c4112b1f65f46fb1c6774"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *128
                trace: *129
                reached: 1
                exchanges: &132
                - *41
                - slot: B
                  request: POST /payout_before_guard
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &133 {A: *17, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:27:39,524] ERROR in app: Exception on /payout_before_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:27:39] \"\e[35m\e[1mPOST /payout_before_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831659.144386, length: 0.7681396007537842}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["28", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_394950ba63376bee7ca5498b\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *131
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9955}], [{Expiring: 9927}]], [[{Expiring: 15987}], [{Expiring: 15960}]], [[{Expiring: 15907}], [{Expiring: 15900}]], [[{Expiring: 15796}], [{Expiring: 15784}]], [[{Expiring: 15767}], [{Expiring: 15761}]], [[{Expiring: 15760}], [{Expiring: 15759}]], [[{Expiring: 15752}], [Absent]]]
            has_references: false
          - trial: {plan: *108, conditions: &134 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *108
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9bc1d39cf1df450dbe1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9bc1d39cf1df450dbe1180d78f810fd8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5132e3ee5c2747c7a5f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5132e3ee5c2747c7a5f5f32334bc6c6e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9bc1d39cf1df450dbe1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9bc1d39cf1df450dbe1180d78f810fd8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *128
                trace: *129
                reached: 1
                exchanges: *132
                endings: *133
                logs:
                  B: "[2027-01-01 19:27:40,478] ERROR in app: Exception on /payout_before_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:27:40] \"\e[35m\e[1mPOST /payout_before_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831660.0444143, length: 0.9401941299438477}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["29", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_1e9bd355a2e5ddcdcb870b97\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *134
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 9909}], [{Expiring: 9888}]], [[{Expiring: 15985}], [{Expiring: 15970}]], [[{Expiring: 15927}], [{Expiring: 15919}]], [[{Expiring: 15789}], [{Expiring: 15759}]], [[{Expiring: 15735}], [{Expiring: 15731}]], [[{Expiring: 15714}], [{Expiring: 15699}]], [[{Expiring: 15678}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "7":
            was_tried: true
            traces: [[*40, [{file: shop.py, line: 340, function: pay_out, is_package: false}, {file: shop.py, line: 351, function: null, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
