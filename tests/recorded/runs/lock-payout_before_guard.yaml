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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cb6e04772c484d39802\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cb6e04772c484d39802c3f26d71409ee', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &6 {Call: {name: POST /payouts, text: 'stub: POST /payouts amount=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cb6e04772c484d39802\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cb6e04772c484d39802c3f26d71409ee'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1719694861614acb963\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1719694861614acb9632b481fe8bccad", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1719694861614acb963\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1719694861614acb9632b481fe8bccad"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &30
        - &34 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &36 [{id: &40 {actor: A, label: 4076062491, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &82 [{id: &33 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &83 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &127 [{id: &38 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &15 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &31 [&41 {slot: A, request: POST /payout_before_guard, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /payout_before_guard, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &32 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793551.1080174, length: 0.5643291473388672}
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
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f47c9eac3325116dbefb9d88\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [16750, 18936, 24240, 26463, 33177, 36263, 36471, 37503, 40153, 40313, 40471, 40965, 41539, 42409, 42525, 44535, 44659, 45161, 45995, 46581, 46775, 46799]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4ab144b56e7d4980bb6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4ab144b56e7d4980bb66c19848d2c4b3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ab144b56e7d4980bb6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ab144b56e7d4980bb66c19848d2c4b3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a75fd3cff12644be900\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a75fd3cff12644be90063df083754660', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a75fd3cff12644be900\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a75fd3cff12644be90063df083754660'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793551.8282456, length: 1.2764487266540527}
          changes:
          - *18
          - *19
          - {table: *20, row: ["3", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_686f3a3afe6640c6672a54d0\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6495c8ea1b0a455b8b6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6495c8ea1b0a455b8b63ad45d646f132", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6495c8ea1b0a455b8b6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6495c8ea1b0a455b8b63ad45d646f132"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4ef9fbb8ccff4689a42\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4ef9fbb8ccff4689a42b39f364a5fd41", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ef9fbb8ccff4689a42\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ef9fbb8ccff4689a42b39f364a5fd41"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798793553.1565342, length: 0.41168785095214844}
          changes:
          - *18
          - *19
          - {table: *20, row: ["4", "1"], count: 1}
          calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_26b500cc278b006105ceb522\"}"]}]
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
            plan: &98 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 894627ac67144f78a7f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "894627ac67144f78a7f1cb1f76898376", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 710c793534254cb9bb9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "710c793534254cb9bb9f56b4378f3f62", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 894627ac67144f78a7f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "894627ac67144f78a7f1cb1f76898376"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *34
            - *35
            - *36
            - &100 [&70 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &104 [&71 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &72 [&92 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &73 [&87 {id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &74 [&77 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798793553.701152, length: 0.7106654644012451}
              changes:
              - *18
              - *19
              - {table: *20, row: ["5", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b6a735bee0c003179304d39e\"}"]}]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item be483534e51f4e61836\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'be483534e51f4e61836831711f89b2cb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item be483534e51f4e61836\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'be483534e51f4e61836831711f89b2cb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798793561.6295447, length: 0.3184175491333008}
              changes:
              - *18
              - *19
              - {table: *20, row: ["14", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3706885c916e5fcf298a7c19\"}"]}]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 15b56a55f477407ba23\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "15b56a55f477407ba23f75a0d2a8c2ac", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15b56a55f477407ba23\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15b56a55f477407ba23f75a0d2a8c2ac"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *43
            trace: *44
            reached: 0
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798793562.039733, length: 0.4192380905151367}
              changes:
              - *18
              - *19
              - {table: *20, row: ["15", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0490d54be13ddc1c5e80d984\"}"]}]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85404aa49dda4612bc1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "85404aa49dda4612bc1a935f330f9342", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 85404aa49dda4612bc1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "85404aa49dda4612bc1a935f330f9342"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6f48c3e960824c90936\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6f48c3e960824c90936d709c314921dd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6f48c3e960824c90936\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6f48c3e960824c90936d709c314921dd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *29
            trace: *30
            reached: 0
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798793562.539881, length: 0.7591240406036377}
              changes:
              - *18
              - *19
              - {table: *20, row: ["16", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6cd68dd4abbf86bbd18cc4ad\"}"]}]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b97020b500094a32a59\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b97020b500094a32a595e686505af46d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b97020b500094a32a59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b97020b500094a32a595e686505af46d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ae03485833dd48dca4b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae03485833dd48dca4b3470de00c0a84', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae03485833dd48dca4b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae03485833dd48dca4b3470de00c0a84'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *29
            trace: *30
            reached: 0
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798793565.1669972, length: 0.7654895782470703}
              changes:
              - *18
              - *19
              - {table: *20, row: ["18", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3c3ea2b37aa251c20537ea37\"}"]}]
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6a1a6a1ede1f4716ba8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6a1a6a1ede1f4716ba82623f52b4110d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6a1a6a1ede1f4716ba8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6a1a6a1ede1f4716ba82623f52b4110d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1d48001c7e9141569db\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d48001c7e9141569db1a0067aa18244", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1d48001c7e9141569db\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1d48001c7e9141569db1a0067aa18244"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *54
            trace: *55
            reached: 0
            exchanges: *56
            endings: *57
            logs: {}
            state:
              clock: {start: 1798793569.4383743, length: 0.6512036323547363}
              changes:
              - *18
              - *19
              - {table: *20, row: ["21", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_21c4c913492bdd8137276e37\"}"]}]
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item de7bceb520d34fb48dc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'de7bceb520d34fb48dc7f4d1a24872f2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item de7bceb520d34fb48dc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'de7bceb520d34fb48dc7f4d1a24872f2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798793570.2298574, length: 0.5668816566467285}
              changes:
              - *18
              - *19
              - {table: *20, row: ["22", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9cda4ee134298d596d569cf5\"}"]}]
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7f1f058aa9ea4e72855\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7f1f058aa9ea4e72855ebf200daf7cb3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            - *51
            - *52
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7f1f058aa9ea4e72855\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7f1f058aa9ea4e72855ebf200daf7cb3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *64
            trace: *65
            reached: 0
            exchanges: *66
            endings: *67
            logs: {}
            state:
              clock: {start: 1798793570.934374, length: 0.44180822372436523}
              changes:
              - *18
              - *19
              - {table: *20, row: ["23", "1"], count: 1}
              calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f12b4d208ae9c6af5544854e\"}"]}]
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
          - trial: {plan: *22, conditions: &68 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *22
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5a5d62c90d39478ebfa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5a5d62c90d39478ebfaf047de9efb965", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5a5d62c90d39478ebfa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5a5d62c90d39478ebfaf047de9efb965"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0fa59811c1ee4e69853\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0fa59811c1ee4e698538a95de7a02ab3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0fa59811c1ee4e69853\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0fa59811c1ee4e698538a95de7a02ab3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *29
                trace: *30
                reached: 0
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793557.747761, length: 0.8135073184967041}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["10", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2f2f11bbc7f7f60021aacda3\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9937}], [{Expiring: 9923}]], [[{Expiring: 9828}], [{Expiring: 9823}]], [[{Expiring: 9761}], [{Expiring: 9741}]], [[{Expiring: 9732}], [{Expiring: 9709}]], [[{Expiring: 9691}], [{Expiring: 9684}]], [[{Expiring: 9665}], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9889}], [{Expiring: 9860}]], [[{Expiring: 9828}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8a3f8b90a91c445b832\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8a3f8b90a91c445b83294da50aca5160", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1093d80009c44f70bc2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1093d80009c44f70bc216b328c2bdb8a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                - &116 {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &117 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &118 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8a3f8b90a91c445b832\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8a3f8b90a91c445b83294da50aca5160"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *34
                - &75 [*70, 2]
                - &76 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&111 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - &121 [*71, 4]
                - *72
                - *73
                - *74
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793558.664582, length: 0.7242050170898438}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["11", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_65183d8da9794f318c8ab21a\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9838}], [{Expiring: 9796}]], [[{Expiring: 9749}], [{Expiring: 9737}]], [[{Expiring: 9613}], [{Expiring: 9608}]], [[{Expiring: 9482}], [{Expiring: 9476}]], [[{Expiring: 9467}], [{Expiring: 9448}]], [[{Expiring: 9442}], [{Expiring: 9425}]], [[{Expiring: 9418}], [Absent]]]
            has_references: false
          - trial: {plan: *69, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 668ae089f1214072aa2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "668ae089f1214072aa24557e49460364", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9f782feddf3942cbb62\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9f782feddf3942cbb62f5c7770e474b3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &107 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &81 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &108 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &109 {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &110 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9f782feddf3942cbb62\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9f782feddf3942cbb62f5c7770e474b3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 668ae089f1214072aa2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "668ae089f1214072aa24557e49460364"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Ended: A}]
                trace:
                - *34
                - *75
                - [&84 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&85 {id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&86 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&101 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&102 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&103 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *76
                - [*77, 9]
                reached: 1
                exchanges: [*78, *62]
                endings: *57
                logs: {}
                state:
                  clock: {start: 1798793559.4408994, length: 0.7618465423583984}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["12", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5a735a0cedb130e5c22e64ea\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9908}], [{Expiring: 9897}]], [[{Expiring: 9688}], [{Expiring: 9684}]], [[{Expiring: 9615}], [{Expiring: 9597}]], [[{Expiring: 9592}], [{Expiring: 9589}]], [[{Expiring: 9581}], [{Expiring: 9571}]], [[{Expiring: 9568}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*38], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e3a3b1a135b84a00b05\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e3a3b1a135b84a00b050986935361eb1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a0b0927977144cfd894\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a0b0927977144cfd894fd3adf165e29b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &89 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                - &90 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &99 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e3a3b1a135b84a00b05\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e3a3b1a135b84a00b050986935361eb1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &91 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a0b0927977144cfd894\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a0b0927977144cfd894fd3adf165e29b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *82
                - *83
                - [*70, 6]
                - [*84, 7]
                - [*85, 8]
                - [*86, 9]
                - [*87, 5]
                - &93 [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - &94 [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - &95 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                reached: 1
                exchanges: &96 [*41, {slot: B, request: POST /payout_before_guard, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
                endings: &97 {A: *17, B: &105 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
                logs: {}
                state:
                  clock: {start: 1798793560.251607, length: 1.2477757930755615}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["13", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a44ed0eeca7281f8f9f23604\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_21201bb784ae5693237428ea\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9960}], [{Expiring: 9944}]], [[{Expiring: 9817}], [{Expiring: 9815}]], [[{Expiring: 9768}], [{Expiring: 9759}]], [[{Expiring: 9755}], [{Expiring: 9747}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9941}], [{Expiring: 9932}]], [[{Expiring: 9716}], [{Expiring: 9715}]], [[{Expiring: 9577}], [{Expiring: 9556}]], [[{Expiring: 9473}], [{Expiring: 9444}]], [[{Expiring: 9350}], [{Expiring: 9334}]], [[{Expiring: 9276}], [{Expiring: 9270}]], [[{Expiring: 9260}], [Absent]]]
            has_references: true
          - trial: {plan: &88 {order: [A, B], pauses: [*37], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 59513f384d434ca58e6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "59513f384d434ca58e6671003b7aa295", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item edf943382d044b6bafb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'edf943382d044b6bafb939cd917f0a0f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *89
                - *81
                - *90
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 59513f384d434ca58e6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "59513f384d434ca58e6671003b7aa295"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *91
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item edf943382d044b6bafb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'edf943382d044b6bafb939cd917f0a0f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *82
                - [*70, 5]
                - [*84, 6]
                - [*85, 7]
                - [*86, 8]
                - [*92, 4]
                - [*87, 9]
                - *93
                - *94
                - *95
                reached: 1
                exchanges: *96
                endings: *97
                logs: {}
                state:
                  clock: {start: 1798793563.4673214, length: 1.4645326137542725}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["17", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_802006137e44038895897cb2\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d56bf1ab13d76b7fab2c67d4\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2988}]], [[{Expiring: 9948}], [{Expiring: 9941}]], [[{Expiring: 9824}], [{Expiring: 9814}]], [[{Expiring: 9724}], [{Expiring: 9709}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9893}], [{Expiring: 9891}]], [[{Expiring: 9624}], [{Expiring: 9617}]], [[{Expiring: 9536}], [{Expiring: 9519}]], [[{Expiring: 9492}], [{Expiring: 9453}]], [[{Expiring: 9420}], [{Expiring: 9407}]], [[{Expiring: 9387}], [{Expiring: 9332}]], [[{Expiring: 9283}], [{Expiring: 9263}]], [[{Expiring: 9237}], [Absent]]]
            has_references: true
          - trial: {plan: *98, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *98
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item de5b266b69e741068eb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'de5b266b69e741068eb609574dff2be5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *99, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 553783156144459e803\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "553783156144459e8035d8ed40a0e1c3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *89
                - *81
                - {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *91
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 553783156144459e803\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "553783156144459e8035d8ed40a0e1c3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item de5b266b69e741068eb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'de5b266b69e741068eb609574dff2be5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 3}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *34
                - *35
                - *36
                - *100
                - [*84, 5]
                - [*85, 6]
                - [*86, 7]
                - [*101, 8]
                - [*102, 9]
                - [*103, 10]
                - *104
                - &112 [*87, 11]
                - &113 [*77, 12]
                reached: 1
                exchanges: &114 [{slot: A, request: POST /payout_before_guard, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}, *62]
                endings: &115 {A: *105, B: *17}
                logs: {}
                state:
                  clock: {start: 1798793566.1787448, length: 1.3501853942871094}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["19", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3a1eb6ee5458214d485f23f3\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_765b05334716715b3d074fe8\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2968}]], [[{Expiring: 9915}], [{Expiring: 9894}]], [[{Expiring: 9787}], [{Expiring: 9774}]], [[Absent], [{Expiring: 2973}]], [[{Expiring: 9918}], [{Expiring: 9876}]], [[{Expiring: 9649}], [{Expiring: 9617}]], [[{Expiring: 9517}], [{Expiring: 9506}]], [[{Expiring: 9501}], [{Expiring: 9497}]], [[{Expiring: 9489}], [{Expiring: 9479}]], [[{Expiring: 9463}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &106 {order: [A, B], pauses: [*40], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *106
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item af00909c196b42f6b49\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'af00909c196b42f6b49cec5062319387', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5ea564e07fc74413a76\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5ea564e07fc74413a76af1a6ed8cadde", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *107
                - *81
                - *108
                - *109
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5ea564e07fc74413a76\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5ea564e07fc74413a76af1a6ed8cadde"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &122 {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *99, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &123 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item af00909c196b42f6b49\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'af00909c196b42f6b49cec5062319387'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &124 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace: &125
                - *34
                - *35
                - &119 [*70, 3]
                - [*84, 4]
                - [*85, 5]
                - [*86, 6]
                - [*101, 7]
                - [*102, 8]
                - [*103, 9]
                - &120 [*111, 2]
                - [*71, 10]
                - *112
                - *113
                reached: 1
                exchanges: *114
                endings: *115
                logs: {}
                state:
                  clock: {start: 1798793567.6779897, length: 1.5847342014312744}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["20", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_51dc7232a50f5cac9e4a1280\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_336e2bf9783da1bd333e88eb\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9859}], [{Expiring: 9847}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9881}], [{Expiring: 9855}]], [[{Expiring: 9547}], [{Expiring: 9546}]], [[{Expiring: 9421}], [{Expiring: 9413}]], [[{Expiring: 9393}], [{Expiring: 9388}]], [[{Expiring: 9374}], [{Expiring: 9374}]], [[{Expiring: 9362}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *106, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *106
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8889095578384e9498a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8889095578384e9498af71ccadec1399", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 714f11319dc445ff925\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "714f11319dc445ff9253a175363dcf29", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *116
                - *117
                - *118
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8889095578384e9498a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8889095578384e9498af71ccadec1399"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *34
                - *35
                - *119
                - *120
                - *121
                - *72
                - *73
                - *74
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793571.6328328, length: 0.8753299713134766}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["24", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_27685d778e1031ceafad587e\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 2977}]], [[{Expiring: 9926}], [{Expiring: 9919}]], [[{Expiring: 9627}], [{Expiring: 9620}]], [[{Expiring: 9563}], [{Expiring: 9560}]], [[{Expiring: 9461}], [{Expiring: 9440}]], [[{Expiring: 9434}], [{Expiring: 9417}]], [[{Expiring: 9414}], [{Expiring: 9394}]], [[{Expiring: 9373}], [Absent]]]
            has_references: false
          - trial: {plan: *106, conditions: *79, is_replay: true}
            run:
              Ok:
                plan: *106
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 84574277238b4ca6b51\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "84574277238b4ca6b51954814b108ce0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4b07904ebba546e7b77\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4b07904ebba546e7b777adcc9361edb6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *107
                - *81
                - *108
                - *109
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4b07904ebba546e7b77\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4b07904ebba546e7b777adcc9361edb6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *122
                - *123
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 84574277238b4ca6b51\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "84574277238b4ca6b51954814b108ce0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *124
                trace: *125
                reached: 1
                exchanges: *114
                endings: *115
                logs: {}
                state:
                  clock: {start: 1798793572.6869888, length: 0.8107562065124512}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["25", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b60009f62777d24f9b453703\"}"]}, {channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6c3f02d718e400b06d9d4420\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2990}]], [[{Expiring: 9940}], [{Expiring: 9935}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9957}], [{Expiring: 9948}]], [[{Expiring: 9810}], [{Expiring: 9807}]], [[{Expiring: 9754}], [{Expiring: 9742}]], [[{Expiring: 9736}], [{Expiring: 9733}]], [[{Expiring: 9721}], [{Expiring: 9719}]], [[{Expiring: 9706}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &126 {order: [A, B], pauses: [*15, *11], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *126
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c8f352f629464d35a31\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c8f352f629464d35a317c19b70aafefb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c8f352f629464d35a31\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c8f352f629464d35a317c19b70aafefb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 65288b0fdab843b88ef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "65288b0fdab843b88ef88df68ff4a3a5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 65288b0fdab843b88ef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "65288b0fdab843b88ef88df68ff4a3a5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *82
                - *83
                - *127
                - [*70, 7]
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798793573.7917888, length: 0.7226212024688721}
                  changes:
                  - *18
                  - *19
                  - {table: *20, row: ["26", "1"], count: 1}
                  calls: [{channel: Http, name: POST /payouts, content: {amount: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_825746bf13290e7fd870641c\"}"]}]
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9903}], [{Expiring: 9898}]], [[{Expiring: 9760}], [{Expiring: 9758}]], [[{Expiring: 9685}], [{Expiring: 9667}]], [[{Expiring: 9652}], [{Expiring: 9636}]], [[{Expiring: 9614}], [{Expiring: 9580}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9971}], [{Expiring: 9969}]], [[{Expiring: 9953}], [{Expiring: 9943}]], [[{Expiring: 9922}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "6":
            was_tried: true
            traces: [[*40, [{file: shop.py, line: 340, function: pay_out, is_package: false}, {file: shop.py, line: 351, function: null, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
