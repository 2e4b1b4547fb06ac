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
      serial: &36
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8ec1dea78b5842e5be0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8ec1dea78b5842e5be01da2c5b300765", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Call: {name: POST /payouts, text: 'stub: POST /payouts amount=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ec1dea78b5842e5be0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ec1dea78b5842e5be01da2c5b300765"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 44e92e816862445d807\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "44e92e816862445d807a722fbc502d66", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &7 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 44e92e816862445d807\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "44e92e816862445d807a722fbc502d66"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &30
        - &33 [{id: &12 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &13 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &34 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &83 [{id: &35 {actor: A, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &15 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &8 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &11 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &31 [{slot: A, request: POST /payout_after_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /payout_after_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &32 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793563.9821126, length: 0.7576065063476562}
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
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_65880a34a899abb2d88d20d5\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [13102, 16918, 26319, 28777, 33507, 34305, 36583, 37059, 37567, 38125, 39111, 40507, 42393, 42923, 43327, 44397, 44457, 44963, 45135, 45807, 46051, 46531]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e2f2351566b7415fa28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e2f2351566b7415fa28f1af5bc86fcf6', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e2f2351566b7415fa28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e2f2351566b7415fa28f1af5bc86fcf6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 19b8718ff3084a09aa2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "19b8718ff3084a09aa23f98f58b05ee7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 19b8718ff3084a09aa2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "19b8718ff3084a09aa23f98f58b05ee7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &44 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &45
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &53 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &54 {actor: B, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &46 [&59 {slot: B, request: POST /payout_after_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &58 {slot: A, request: POST /payout_after_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &47 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1798793564.8175576, length: 1.0710630416870117}
          changes:
          - *18
          - *19
          - {table: *20, row: ["3", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ad8f0e1f1e2c83c4f6155d33\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 919a5946cbea4408a52\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "919a5946cbea4408a526111c845c59bb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        - *25
        - *26
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 919a5946cbea4408a52\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "919a5946cbea4408a526111c845c59bb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a41ea997ffbf42d0874\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a41ea997ffbf42d08747acbb895bef15', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - *28
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a41ea997ffbf42d0874\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a41ea997ffbf42d08747acbb895bef15'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798793565.959422, length: 0.8684601783752441}
          changes:
          - *18
          - *19
          - {table: *20, row: ["4", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fac81e5f5e61aa9bab717da8\"}"]}]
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
            plan: &49 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ccd963f7beb149eda0d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ccd963f7beb149eda0d8269ddb72779c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 80397bf29aa645a9afd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "80397bf29aa645a9afdc7e6f1a9f91a3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ccd963f7beb149eda0d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ccd963f7beb149eda0d8269ddb72779c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &51
            - *33
            - &52 [&65 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &55 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&73 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&69 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&57 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798793566.9506767, length: 0.4894249439239502}
              changes:
              - *18
              - *19
              - {table: *20, row: ["5", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_337d76d38613f58145a4e3e7\"}"]}]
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
        serial: *36
        order_varies: false
        entries:
        - Reference:
            plan: *37
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4a96ece6d13e4fbd960\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a96ece6d13e4fbd9601b3fb6f4d8d05", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - *41
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a96ece6d13e4fbd960\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a96ece6d13e4fbd9601b3fb6f4d8d05"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 68fb373c50094fd7bf7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "68fb373c50094fd7bf7806042fc10bc3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 68fb373c50094fd7bf7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "68fb373c50094fd7bf7806042fc10bc3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *44
            trace: *45
            reached: 0
            exchanges: *46
            endings: *47
            logs: {}
            state:
              clock: {start: 1798793576.547873, length: 1.0265612602233887}
              changes:
              - *18
              - *19
              - {table: *20, row: ["16", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e2691b349de26ff11e5c489d\"}"]}]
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
          runs:
          - trial: {plan: *22, conditions: &48 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *22
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e8c1b3135fba4694b20\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e8c1b3135fba4694b203218a64cfe9a7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e8c1b3135fba4694b20\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e8c1b3135fba4694b203218a64cfe9a7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5f62c9b49d214215b90\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5f62c9b49d214215b9069b58acd0dfd3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5f62c9b49d214215b90\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5f62c9b49d214215b9069b58acd0dfd3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *29
                trace: *30
                reached: 0
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793570.741301, length: 0.801253080368042}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["10", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a4384bf9efa405231655dc21\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9960}], [{Expiring: 9945}]], [[{Expiring: 9939}], [{Expiring: 9932}]], [[{Expiring: 9930}], [{Expiring: 9929}]], [[{Expiring: 9820}], [{Expiring: 9814}]], [[{Expiring: 9800}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9821}], [{Expiring: 9789}]], [[{Expiring: 9771}], [{Expiring: 9752}]], [[{Expiring: 9733}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b51894c6364c4a04ac3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b51894c6364c4a04ac3789c53ac3fa5d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f4dd3a133fe44416bbf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f4dd3a133fe44416bbfc63aa36349ffd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b51894c6364c4a04ac3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b51894c6364c4a04ac3789c53ac3fa5d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *50
                trace: *51
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793571.6077344, length: 0.6266367435455322}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["11", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a213bd0f9ce41bc09bb8887e\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9714}], [{Expiring: 9692}]], [[{Expiring: 9658}], [{Expiring: 9639}]], [[{Expiring: 9626}], [{Expiring: 9616}]], [[{Expiring: 9609}], [{Expiring: 9608}]], [[{Expiring: 9544}], [{Expiring: 9538}]], [[{Expiring: 9512}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: &60 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5ef3ba7ecceb42808ec\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5ef3ba7ecceb42808ec13e5774ecfdcd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item dca28738034741a38d6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dca28738034741a38d6910a0d2828ecf', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dca28738034741a38d6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dca28738034741a38d6910a0d2828ecf'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5ef3ba7ecceb42808ec\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5ef3ba7ecceb42808ec13e5774ecfdcd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *33
                - *52
                - [&66 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&67 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&68 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *55
                - [*56, 8]
                - &70 [*57, 9]
                reached: 1
                exchanges: [*58, *59]
                endings: *47
                logs: {}
                state:
                  clock: {start: 1798793572.3004925, length: 1.2572026252746582}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["12", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ceabd071c665277c261b0fb3\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2979}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9787}], [{Expiring: 9761}]], [[{Expiring: 9747}], [{Expiring: 9733}]], [[{Expiring: 9712}], [{Expiring: 9701}]], [[{Expiring: 9400}], [{Expiring: 9397}]], [[{Expiring: 9379}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &61 {order: [A, B], pauses: [*35], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 245469a6a05c4d839ee\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "245469a6a05c4d839eed29b69ae173c1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b97fead893614e3a95b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b97fead893614e3a95b73bc0e0310cb3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b97fead893614e3a95b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b97fead893614e3a95b73bc0e0310cb3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 245469a6a05c4d839ee\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "245469a6a05c4d839eed29b69ae173c1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &80 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 4}, {Answered: 9}, {Ended: A}]
                trace: &81
                - *33
                - *62
                - *63
                - *64
                - [*65, 5]
                - [*66, 6]
                - [*67, 7]
                - [*68, 8]
                - [*69, 4]
                - *70
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793573.6016285, length: 0.6512892246246338}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["13", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8495b84a90b0472de696407a\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9845}], [{Expiring: 9836}]], [[{Expiring: 9834}], [{Expiring: 9828}]], [[{Expiring: 9824}], [{Expiring: 9815}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9892}], [{Expiring: 9880}]], [[{Expiring: 9865}], [{Expiring: 9862}]], [[{Expiring: 9849}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e77a74f570d947398fb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e77a74f570d947398fb2837634bf751f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4a9e7319f37d4d3e808\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a9e7319f37d4d3e8086a3e744a59d8e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e77a74f570d947398fb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e77a74f570d947398fb2837634bf751f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a9e7319f37d4d3e808\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a9e7319f37d4d3e8086a3e744a59d8e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - *63
                - [*65, 4]
                - [*66, 5]
                - [*56, 3]
                - &74 [{id: *35, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &75 [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - &76 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &77 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793574.3433857, length: 1.0176441669464111}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["14", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_bb6189da0956d38d757450dd\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9855}], [{Expiring: 9839}]], [[{Expiring: 9821}], [{Expiring: 9797}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 9854}], [{Expiring: 9845}]], [[{Expiring: 9814}], [{Expiring: 9792}]], [[{Expiring: 9663}], [{Expiring: 9656}]], [[{Expiring: 9637}], [{Expiring: 9628}]], [[{Expiring: 9597}], [{Expiring: 9587}]], [[{Expiring: 9572}], [Absent]]]
            has_references: false
          - trial: {plan: &72 {order: [A, B], pauses: [*34], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 39e5489360db43349ea\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "39e5489360db43349ea071aed75d5a61", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 09bd77f6b93b429e8fc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "09bd77f6b93b429e8fc77c51f6e9956d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 39e5489360db43349ea\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "39e5489360db43349ea071aed75d5a61"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 09bd77f6b93b429e8fc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "09bd77f6b93b429e8fc77c51f6e9956d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - [*65, 3]
                - [*66, 4]
                - [*73, 2]
                - [*56, 5]
                - *74
                - *75
                - *76
                - *77
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793575.455396, length: 0.9028704166412354}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["15", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2094bdad2785e23a32dbccaa\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9892}], [{Expiring: 9872}]], [[Absent], [{Expiring: 2987}]], [[{Expiring: 9854}], [{Expiring: 9847}]], [[{Expiring: 9820}], [{Expiring: 9800}]], [[{Expiring: 9784}], [{Expiring: 9776}]], [[{Expiring: 9634}], [{Expiring: 9632}]], [[{Expiring: 9621}], [{Expiring: 9611}]], [[{Expiring: 9564}], [{Expiring: 9563}]], [[{Expiring: 9540}], [Absent]]]
            has_references: false
          - trial: {plan: &78 {order: [A, B], pauses: [*13, *9], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 396249a925e44d1cb8c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "396249a925e44d1cb8cc6853c743824f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 43918ffe7c654fbb9a2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "43918ffe7c654fbb9a29b40de250231c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 396249a925e44d1cb8c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "396249a925e44d1cb8cc6853c743824f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 43918ffe7c654fbb9a2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "43918ffe7c654fbb9a29b40de250231c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *52
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&84 {id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [&85 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &86 [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &87 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793577.746092, length: 1.198390007019043}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["17", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3ea9ffc3bdeed999262282df\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2992}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9813}], [{Expiring: 9802}]], [[{Expiring: 9780}], [{Expiring: 9753}]], [[{Expiring: 9752}], [{Expiring: 9736}]], [[{Expiring: 9595}], [{Expiring: 9588}]], [[{Expiring: 9566}], [{Expiring: 9546}]], [[{Expiring: 9502}], [{Expiring: 9476}]], [[{Expiring: 9433}], [{Expiring: 9414}]], [[{Expiring: 9374}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*35, *54], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 16fbe28c3ebe4106923\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "16fbe28c3ebe41069233010f05c86337", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b3d24e1f4b6b4de2bfa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b3d24e1f4b6b4de2bfa7c4ae374e2a10', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b3d24e1f4b6b4de2bfa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b3d24e1f4b6b4de2bfa7c4ae374e2a10'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 16fbe28c3ebe4106923\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "16fbe28c3ebe41069233010f05c86337"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793579.092792, length: 1.2258374691009521}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["18", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_30d366d31d263fe9aad021c4\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9832}], [{Expiring: 9814}]], [[{Expiring: 9801}], [{Expiring: 9782}]], [[{Expiring: 9762}], [{Expiring: 9750}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9856}], [{Expiring: 9845}]], [[{Expiring: 9805}], [{Expiring: 9785}]], [[{Expiring: 9740}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &82 {order: [A, B], pauses: [*15, *9], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6c6291aec72e4ce6b30\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6c6291aec72e4ce6b30bed8605747505", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6c6291aec72e4ce6b30\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6c6291aec72e4ce6b30bed8605747505"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item eaae7a9141344f98820\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eaae7a9141344f98820968e8d72f226c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eaae7a9141344f98820\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eaae7a9141344f98820968e8d72f226c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - *63
                - *64
                - *83
                - [*65, 6]
                - [*84, 5]
                - [*85, 7]
                - *86
                - *87
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793580.5699654, length: 1.0739195346832275}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["19", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_efa515ba682ef2935f5bc05b\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9898}], [{Expiring: 9886}]], [[{Expiring: 9877}], [{Expiring: 9875}]], [[{Expiring: 9858}], [{Expiring: 9836}]], [[{Expiring: 9701}], [{Expiring: 9694}]], [[Absent], [{Expiring: 2957}]], [[{Expiring: 9865}], [{Expiring: 9826}]], [[{Expiring: 9774}], [{Expiring: 9742}]], [[{Expiring: 9721}], [{Expiring: 9717}]], [[{Expiring: 9689}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*12, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
