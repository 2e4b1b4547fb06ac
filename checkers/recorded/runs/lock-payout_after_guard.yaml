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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 53869426720b4ee58a5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "53869426720b4ee58a50f161308eda5e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Call: {name: POST /payouts, text: 'stub: POST /payouts amount=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 53869426720b4ee58a5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "53869426720b4ee58a50f161308eda5e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 02306cec0d214d65919\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "02306cec0d214d659197f520cd162341", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &7 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 02306cec0d214d65919\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "02306cec0d214d659197f520cd162341"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &30
        - &33 [{id: &12 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &13 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &34 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &65 [{id: &35 {actor: A, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &15 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &8 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &11 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &31 [&89 {slot: A, request: POST /payout_after_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /payout_after_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &32 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798831643.3407018, length: 0.24714255332946777}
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
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_df6855a3bcc01d0fe163b95c\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [20069, 22705, 26610, 28555, 33191, 35291, 35423, 35705, 36123, 36901, 37695, 37737, 39891, 42109, 42323, 43933, 44777, 44891, 46235, 46661, 46731, 46819]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6a4e0a9e05e748518b5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6a4e0a9e05e748518b5bc6fe9e45930d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6a4e0a9e05e748518b5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6a4e0a9e05e748518b5bc6fe9e45930d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 31e9e7f55bbc4d11993\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "31e9e7f55bbc4d119935a3b134674ad7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 31e9e7f55bbc4d11993\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "31e9e7f55bbc4d119935a3b134674ad7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831643.6087115, length: 0.40001535415649414}
          changes:
          - *18
          - *19
          - {table: *20, row: ["3", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_1afed8909eac1fc00808b9ca\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f7935c05ba0b47bab69\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f7935c05ba0b47bab69abf9045b6cabb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        - *25
        - *26
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f7935c05ba0b47bab69\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f7935c05ba0b47bab69abf9045b6cabb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2cf710cdcd3b4fd48eb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2cf710cdcd3b4fd48ebd90e5a2db10f5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - *28
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2cf710cdcd3b4fd48eb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2cf710cdcd3b4fd48ebd90e5a2db10f5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798831644.0288596, length: 0.31066370010375977}
          changes:
          - *18
          - *19
          - {table: *20, row: ["4", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_6e06ff14c4e0ff5eb9833834\",\"status\":\"succeeded\"}"]}]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6b6ee3756eae4593b42\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6b6ee3756eae4593b42eb5a4e4bf160d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item baaea8fed18b412984e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'baaea8fed18b412984e7a3e55fe3ced2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6b6ee3756eae4593b42\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6b6ee3756eae4593b42eb5a4e4bf160d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &51
            - *33
            - &52 [&66 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &55 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&75 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&71 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&57 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798831644.3741128, length: 0.2129039764404297}
              changes:
              - *18
              - *19
              - {table: *20, row: ["5", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_ac8726a7a704f7921b6bcf40\",\"status\":\"succeeded\"}"]}]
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9557b55c00c941d5b02\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9557b55c00c941d5b0238f480c254828", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - *41
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9557b55c00c941d5b02\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9557b55c00c941d5b0238f480c254828"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 81a54fa0173a41f4a6d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "81a54fa0173a41f4a6d6ac2a7ae23df5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 81a54fa0173a41f4a6d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "81a54fa0173a41f4a6d6ac2a7ae23df5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *44
            trace: *45
            reached: 0
            exchanges: *46
            endings: *47
            logs: {}
            state:
              clock: {start: 1798831651.7432988, length: 0.6735022068023682}
              changes:
              - *18
              - *19
              - {table: *20, row: ["17", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_4cea31af44d1b9ae03bac1dc\",\"status\":\"succeeded\"}"]}]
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
          - trial: {plan: *22, conditions: &48 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *22
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fa4f8242fc2944a89e8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fa4f8242fc2944a89e88c14baaa60002', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fa4f8242fc2944a89e8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fa4f8242fc2944a89e88c14baaa60002'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 64ca06bc966e45ad971\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "64ca06bc966e45ad971a9ddf4159c4de", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 64ca06bc966e45ad971\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "64ca06bc966e45ad971a9ddf4159c4de"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *29
                trace: *30
                reached: 0
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831646.196918, length: 0.5980958938598633}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["10", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_fc26a1078ce8cd22e04416f7\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9841}], [{Expiring: 9828}]], [[{Expiring: 9822}], [{Expiring: 9808}]], [[{Expiring: 9797}], [{Expiring: 9795}]], [[{Expiring: 9685}], [{Expiring: 9681}]], [[{Expiring: 9674}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9922}], [{Expiring: 9919}]], [[{Expiring: 9908}], [{Expiring: 9907}]], [[{Expiring: 9892}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9ff35d67b4d14846959\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9ff35d67b4d148469597ebf8c680bc38", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b35b4eba35d741699c0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b35b4eba35d741699c095c7c31cb67ae', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9ff35d67b4d14846959\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9ff35d67b4d148469597ebf8c680bc38"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *50
                trace: *51
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831646.822787, length: 0.34067225456237793}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["11", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_2abf3fde7c135dc7fe14ed0b\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9853}], [{Expiring: 9848}]], [[{Expiring: 9837}], [{Expiring: 9830}]], [[{Expiring: 9829}], [{Expiring: 9827}]], [[{Expiring: 9825}], [{Expiring: 9822}]], [[{Expiring: 9759}], [{Expiring: 9759}]], [[{Expiring: 9751}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: &60 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6ab204c98a7e4855826\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6ab204c98a7e4855826c2b322363df0f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 371b29e7d3f244f6a28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "371b29e7d3f244f6a28314bb46f0b48e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 371b29e7d3f244f6a28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "371b29e7d3f244f6a28314bb46f0b48e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6ab204c98a7e4855826\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6ab204c98a7e4855826c2b322363df0f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *33
                - *52
                - [&68 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&69 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *55
                - [*56, 8]
                - &72 [*57, 9]
                reached: 1
                exchanges: [*58, *59]
                endings: *47
                logs: {}
                state:
                  clock: {start: 1798831647.1908433, length: 0.64691162109375}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["12", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_7f8e4f3c017a2cc76caf7dcf\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9903}], [{Expiring: 9881}]], [[{Expiring: 9874}], [{Expiring: 9864}]], [[{Expiring: 9853}], [{Expiring: 9845}]], [[{Expiring: 9700}], [{Expiring: 9697}]], [[{Expiring: 9693}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &61 {order: [A, B], pauses: [*15, *9], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fd53a8f5ad4e4f07a0f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fd53a8f5ad4e4f07a0f248d13ed5d94f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fd53a8f5ad4e4f07a0f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fd53a8f5ad4e4f07a0f248d13ed5d94f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d59821def9554084bfb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd59821def9554084bfbbd3c55f024647', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d59821def9554084bfb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd59821def9554084bfbbd3c55f024647'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - *63
                - *64
                - *65
                - [*66, 6]
                - [&81 {id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [&82 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &83 [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &84 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831647.8924925, length: 0.8207294940948486}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["13", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_7e20fcfaaa548d3b946dbf0b\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9790}], [{Expiring: 9737}]], [[{Expiring: 9728}], [{Expiring: 9715}]], [[{Expiring: 9710}], [{Expiring: 9692}]], [[{Expiring: 9574}], [{Expiring: 9569}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9879}], [{Expiring: 9878}]], [[{Expiring: 9855}], [{Expiring: 9850}]], [[{Expiring: 9838}], [{Expiring: 9824}]], [[{Expiring: 9811}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*35], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 16813e3f43e54f509bf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "16813e3f43e54f509bfc0b010e18108b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 99f9f5a29447407ebcc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99f9f5a29447407ebccdf362c1e01582", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 99f9f5a29447407ebcc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "99f9f5a29447407ebccdf362c1e01582"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 16813e3f43e54f509bf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "16813e3f43e54f509bfc0b010e18108b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 4}, {Answered: 9}, {Ended: A}]
                trace: &87
                - *33
                - *62
                - *63
                - *64
                - [*66, 5]
                - [*68, 6]
                - [*69, 7]
                - [*70, 8]
                - [*71, 4]
                - *72
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831648.745025, length: 0.8201632499694824}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["14", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_2330c9119135a3111d844c1e\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9824}], [{Expiring: 9813}]], [[{Expiring: 9803}], [{Expiring: 9777}]], [[{Expiring: 9767}], [{Expiring: 9738}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9866}], [{Expiring: 9863}]], [[{Expiring: 9860}], [{Expiring: 9856}]], [[{Expiring: 9846}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c5994224fb9b429ab48\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c5994224fb9b429ab48a5cae0c91dab8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0fd393ec721742959c3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0fd393ec721742959c351060bf904320", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c5994224fb9b429ab48\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c5994224fb9b429ab48a5cae0c91dab8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0fd393ec721742959c3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0fd393ec721742959c351060bf904320"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - *63
                - [*66, 4]
                - [*68, 5]
                - [*56, 3]
                - &76 [{id: *35, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &77 [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - &78 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &79 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831649.6275713, length: 1.1151683330535889}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["15", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_aaa5505a457c73285c11acdf\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9791}], [{Expiring: 9777}]], [[{Expiring: 9769}], [{Expiring: 9765}]], [[Absent], [{Expiring: 2975}]], [[{Expiring: 9828}], [{Expiring: 9820}]], [[{Expiring: 9779}], [{Expiring: 9744}]], [[{Expiring: 9595}], [{Expiring: 9590}]], [[{Expiring: 9575}], [{Expiring: 9563}]], [[{Expiring: 9526}], [{Expiring: 9497}]], [[{Expiring: 9482}], [Absent]]]
            has_references: false
          - trial: {plan: &74 {order: [A, B], pauses: [*34], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *74
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 30a83d5a4a4746c9918\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "30a83d5a4a4746c9918354e2a515b15f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d24059b74ef84969b6a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd24059b74ef84969b6a3fd3a08c6b18f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 30a83d5a4a4746c9918\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "30a83d5a4a4746c9918354e2a515b15f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d24059b74ef84969b6a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd24059b74ef84969b6a3fd3a08c6b18f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *62
                - [*66, 3]
                - [*68, 4]
                - [*75, 2]
                - [*56, 5]
                - *76
                - *77
                - *78
                - *79
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831650.8453157, length: 0.8074331283569336}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["16", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_ffad578ce57751badc85c13f\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9807}], [{Expiring: 9792}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9926}], [{Expiring: 9920}]], [[{Expiring: 9900}], [{Expiring: 9888}]], [[{Expiring: 9868}], [{Expiring: 9866}]], [[{Expiring: 9752}], [{Expiring: 9740}]], [[{Expiring: 9724}], [{Expiring: 9720}]], [[{Expiring: 9700}], [{Expiring: 9700}]], [[{Expiring: 9680}], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*13, *9], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e58e20042dd44c7fa49\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e58e20042dd44c7fa499229c907fad13', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5587f9d962534220929\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5587f9d9625342209291be67207384d2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e58e20042dd44c7fa49\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e58e20042dd44c7fa499229c907fad13'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5587f9d962534220929\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5587f9d9625342209291be67207384d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *33
                - *52
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [*81, 7]
                - [*82, 3]
                - *83
                - *84
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831652.5506628, length: 0.6591923236846924}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["18", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_e33574cd2fe7376754fcd277\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2993}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9906}], [{Expiring: 9895}]], [[{Expiring: 9893}], [{Expiring: 9878}]], [[{Expiring: 9868}], [{Expiring: 9862}]], [[{Expiring: 9799}], [{Expiring: 9793}]], [[{Expiring: 9770}], [{Expiring: 9769}]], [[{Expiring: 9754}], [{Expiring: 9751}]], [[{Expiring: 9748}], [{Expiring: 9746}]], [[{Expiring: 9726}], [Absent]]]
            has_references: false
          - trial: {plan: &85 {order: [A, B], pauses: [*35, *54], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0794ced518994afd900\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0794ced518994afd90031bada980b497", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 47e3e92bc52b4746969\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "47e3e92bc52b47469698de97a1377d28", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 47e3e92bc52b4746969\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "47e3e92bc52b47469698de97a1377d28"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0794ced518994afd900\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0794ced518994afd90031bada980b497"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *86
                trace: *87
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831653.312742, length: 0.8419628143310547}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["19", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_7c2b6861655c7ec98bed3c2a\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9837}], [{Expiring: 9819}]], [[{Expiring: 9792}], [{Expiring: 9783}]], [[{Expiring: 9767}], [{Expiring: 9765}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9842}], [{Expiring: 9828}]], [[{Expiring: 9823}], [{Expiring: 9822}]], [[{Expiring: 9804}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: &88 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 13e4a208ff6d44be9f0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "13e4a208ff6d44be9f0ba238210965f7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d5038a5ee805402bad0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd5038a5ee805402bad02b96f03e9b209', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 13e4a208ff6d44be9f0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "13e4a208ff6d44be9f0ba238210965f7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *50
                trace: *51
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831654.4326637, length: 0.5968854427337646}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["20", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_2d82bb19417c795764032177\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *88
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 15988}], [{Expiring: 15987}]], [[{Expiring: 15950}], [{Expiring: 15938}]], [[{Expiring: 15937}], [{Expiring: 15935}]], [[{Expiring: 15931}], [{Expiring: 15930}]], [[{Expiring: 15844}], [{Expiring: 15843}]], [[{Expiring: 15838}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: &90 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 57e3e7988c2f47eab08\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "57e3e7988c2f47eab08270d84cde2b3b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 36978d137f374f5daf0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "36978d137f374f5daf048684836cb5ed", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 57e3e7988c2f47eab08\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "57e3e7988c2f47eab08270d84cde2b3b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *50
                trace: *51
                reached: 1
                exchanges: &91
                - *89
                - slot: B
                  request: POST /payout_after_guard
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &92 {A: *17, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:27:35,711] ERROR in app: Exception on /payout_after_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:27:35] \"\e[35m\e[1mPOST /payout_after_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831655.1688561, length: 0.9190959930419922}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["21", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_69b1a77e7a87fe9c2153eba6\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *90
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15985}], [{Expiring: 15985}]], [[{Expiring: 15902}], [{Expiring: 15881}]], [[{Expiring: 15877}], [{Expiring: 15873}]], [[{Expiring: 15870}], [{Expiring: 15869}]], [[{Expiring: 15791}], [{Expiring: 15791}]], [[{Expiring: 15781}], [Absent]]]
            has_references: false
          - trial: {plan: *49, conditions: &93 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f1ef2379377f4953a85\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f1ef2379377f4953a85ea06790929367', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item afe48a745b16473296f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'afe48a745b16473296fea31189a87b09', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f1ef2379377f4953a85\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f1ef2379377f4953a85ea06790929367'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *50
                trace: *51
                reached: 1
                exchanges: *91
                endings: *92
                logs:
                  B: "[2027-01-01 19:27:36,792] ERROR in app: Exception on /payout_after_guard [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:27:36] \"\e[35m\e[1mPOST /payout_after_guard HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831656.316737, length: 0.8928718566894531}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["22", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_0299b7fb0f7ea0e6f162c80c\",\"status\":\"succeeded\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 2985}]], [[{Expiring: 15980}], [{Expiring: 15969}]], [[{Expiring: 15908}], [{Expiring: 15893}]], [[{Expiring: 15887}], [{Expiring: 15877}]], [[{Expiring: 15859}], [{Expiring: 15829}]], [[{Expiring: 15750}], [{Expiring: 15750}]], [[{Expiring: 15746}], [Absent]]]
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
