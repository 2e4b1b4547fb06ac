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
      serial: &39
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 226c75c223c0410e978\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "226c75c223c0410e978b108c24b4fa16", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 226c75c223c0410e978\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "226c75c223c0410e978b108c24b4fa16"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 49af3b101462499ea8a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "49af3b101462499ea8a785dd708128d2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 49af3b101462499ea8a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "49af3b101462499ea8a785dd708128d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &35 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &34 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &62 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&38 {slot: A, request: POST /clock_before_write, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /clock_before_write, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &33 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831440.2204862, length: 0.3975489139556885}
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
          ports: &22 [13387, 14673, 25114, 28403, 33267, 35249, 35457, 38337, 39155, 40461, 40575, 40831, 42835, 43183, 43453, 43885, 44569, 45813, 46011, 46131, 46219, 46333]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9d6380e3116349fb8d0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9d6380e3116349fb8d0a63819b11e7f7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9d6380e3116349fb8d0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9d6380e3116349fb8d0a63819b11e7f7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 931ba663f421489db12\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "931ba663f421489db12adf4ebe4b3195", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 931ba663f421489db12\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "931ba663f421489db12adf4ebe4b3195"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &50 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &51 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&56 {slot: B, request: POST /clock_before_write, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &55 {slot: A, request: POST /clock_before_write, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &57 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798831440.6696749, length: 0.3214750289916992}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0afb486276484966b41\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0afb486276484966b4110cd2c45ea090", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0afb486276484966b41\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0afb486276484966b4110cd2c45ea090"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8cb7dca36415454db8e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8cb7dca36415454db8e18d1343ec4264", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8cb7dca36415454db8e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8cb7dca36415454db8e18d1343ec4264"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798831441.0246177, length: 0.22011733055114746}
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
            plan: &76 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8c90be77c4c4491f8f6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8c90be77c4c4491f8f6fc5a361933620", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item de87fb3604fc4092972\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'de87fb3604fc4092972cb1e1db8bee16', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8c90be77c4c4491f8f6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8c90be77c4c4491f8f6fc5a361933620"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &77 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &78
            - *35
            - *36
            - [&42 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&43 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &44 [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &45 [&53 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &46 [&54 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &47 [*38, {slot: B, request: POST /clock_before_write, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &48 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831441.2961614, length: 0.302445650100708}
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
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *39
        order_varies: false
        entries:
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8c19020018404e3b8d2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8c19020018404e3b8d2ea975863b6098", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8c19020018404e3b8d2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8c19020018404e3b8d2ea975863b6098"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 23ebfb12f91d42c89f0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "23ebfb12f91d42c89f0b1d49273adc51", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 23ebfb12f91d42c89f0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "23ebfb12f91d42c89f0b1d49273adc51"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798831445.1826682, length: 0.4018518924713135}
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
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *23, conditions: &40 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 32944b92bfa6435b9df\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "32944b92bfa6435b9df1eedd332de054", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 32944b92bfa6435b9df\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "32944b92bfa6435b9df1eedd332de054"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 843ea535ebe945d7adf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "843ea535ebe945d7adfeee3a66d524da", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 843ea535ebe945d7adf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "843ea535ebe945d7adfeee3a66d524da"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *30
                trace: *31
                reached: 0
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831443.0734284, length: 0.44882822036743164}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9930}], [{Expiring: 9914}]], [[{Expiring: 9908}], [{Expiring: 9883}]], [[{Expiring: 9882}], [{Expiring: 9879}]], [[{Expiring: 9875}], [{Expiring: 9865}]], [[{Expiring: 9864}], [Absent]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9941}], [{Expiring: 9928}]], [[{Expiring: 9925}], [{Expiring: 9924}]], [[{Expiring: 9916}], [Absent]]]
            has_references: false
          - trial: {plan: &41 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 74854cd1353a403c951\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "74854cd1353a403c9513d65b32285572", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a694eee61b9e49f3bd3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a694eee61b9e49f3bd3f19e2b69c7b56', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 74854cd1353a403c951\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "74854cd1353a403c9513d65b32285572"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - &49 [*42, 2]
                - &52 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*43, 3]
                - *44
                - *45
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831443.5714283, length: 0.3310403823852539}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9857}], [{Expiring: 9852}]], [[{Expiring: 9828}], [{Expiring: 9823}]], [[{Expiring: 9815}], [{Expiring: 9811}]], [[{Expiring: 9800}], [{Expiring: 9792}]], [[{Expiring: 9777}], [{Expiring: 9764}]], [[{Expiring: 9756}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &58 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9cabb1a6eb8d4af39cf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9cabb1a6eb8d4af39cf1c724abc99ca8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5e95e2354a4b4c7890f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5e95e2354a4b4c7890f07ae30f661f15", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &64 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &65 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &66 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e95e2354a4b4c7890f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e95e2354a4b4c7890f07ae30f661f15"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9cabb1a6eb8d4af39cf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9cabb1a6eb8d4af39cf1c724abc99ca8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *35
                - *49
                - [&67 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&68 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *52
                - [*53, 8]
                - [*54, 9]
                reached: 1
                exchanges: [*55, *56]
                endings: *57
                logs: {}
                state:
                  clock: {start: 1798831443.9420114, length: 0.3322110176086426}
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
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2997}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9940}], [{Expiring: 9938}]], [[{Expiring: 9927}], [{Expiring: 9924}]], [[{Expiring: 9922}], [{Expiring: 9920}]], [[{Expiring: 9918}], [{Expiring: 9911}]], [[{Expiring: 9899}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &59 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8097fa68f00d494587a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8097fa68f00d494587a4a1ba53cc879c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8097fa68f00d494587a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8097fa68f00d494587a4a1ba53cc879c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f9125ef307b74308a8c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f9125ef307b74308a8c0db689ea85443', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f9125ef307b74308a8c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f9125ef307b74308a8c0db689ea85443'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *35
                - *36
                - *60
                - *61
                - *62
                - [*42, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831444.3016438, length: 0.3515439033508301}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9961}], [{Expiring: 9944}]], [[{Expiring: 9939}], [{Expiring: 9928}]], [[{Expiring: 9924}], [{Expiring: 9922}]], [[{Expiring: 9916}], [{Expiring: 9914}]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9954}], [{Expiring: 9952}]], [[{Expiring: 9931}], [{Expiring: 9926}]], [[{Expiring: 9924}], [{Expiring: 9917}]], [[{Expiring: 9914}], [Absent]]]
            has_references: false
          - trial: {plan: &63 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e5330ffcc7ce48bea5a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e5330ffcc7ce48bea5a30f002ed9985f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ba4e4f940d9c4e9b9a1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ba4e4f940d9c4e9b9a1d35893228311b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *64
                - *65
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e5330ffcc7ce48bea5a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e5330ffcc7ce48bea5a30f002ed9985f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *66
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ba4e4f940d9c4e9b9a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ba4e4f940d9c4e9b9a1d35893228311b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &72 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &73
                - *35
                - *36
                - *60
                - *61
                - &69 [*42, 5]
                - [*67, 6]
                - [*68, 7]
                - &70 [*53, 4]
                - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &74 [*38, *56]
                endings: &75 {A: *18, B: *18}
                logs: {}
                state:
                  clock: {start: 1798831444.6768458, length: 0.4755854606628418}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["14", "1"], count: 1}
                  - {table: *21, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9945}], [{Expiring: 9936}]], [[{Expiring: 9928}], [{Expiring: 9922}]], [[{Expiring: 9919}], [{Expiring: 9916}]], [[Absent], [{Expiring: 2990}]], [[{Expiring: 9938}], [{Expiring: 9914}]], [[{Expiring: 9913}], [{Expiring: 9898}]], [[{Expiring: 9862}], [{Expiring: 9858}]], &71 [[{Expiring: 9847}], [{Expiring: 9841}]], [[{Expiring: 9814}], [{Expiring: 9796}]], [[{Expiring: 9795}], [{Expiring: 9795}]], [[{Expiring: 9786}], [Absent]]]
            has_references: true
          - trial: {plan: *63, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1f8c68dd1cf5439d991\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1f8c68dd1cf5439d9910a543d8114c7c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 119fa18c53f24619b0a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "119fa18c53f24619b0a7ce8f7dcb8be4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1f8c68dd1cf5439d991\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1f8c68dd1cf5439d9910a543d8114c7c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - *36
                - *60
                - *61
                - *69
                - *70
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831445.6440487, length: 0.42435193061828613}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9906}], [{Expiring: 9891}]], [[{Expiring: 9874}], [{Expiring: 9867}]], *71, [[{Expiring: 9759}], [{Expiring: 9758}]], [[{Expiring: 9734}], [{Expiring: 9733}]], [[{Expiring: 9711}], [Absent]]]
            has_references: false
          - trial: {plan: *63, conditions: *58, is_replay: true}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3426fc4413154f088ac\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3426fc4413154f088ac95301ac274153", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0190378b98f44c0ea48\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0190378b98f44c0ea4849de54f39674f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *64
                - *65
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3426fc4413154f088ac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3426fc4413154f088ac95301ac274153"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *66
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0190378b98f44c0ea48\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0190378b98f44c0ea4849de54f39674f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *72
                trace: *73
                reached: 1
                exchanges: *74
                endings: *75
                logs: {}
                state:
                  clock: {start: 1798831446.1078727, length: 0.7176830768585205}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["18", "1"], count: 1}
                  - {table: *21, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9890}], [{Expiring: 9888}]], [[{Expiring: 9880}], [{Expiring: 9874}]], [[{Expiring: 9872}], [{Expiring: 9870}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9834}], [{Expiring: 9832}]], [[{Expiring: 9831}], [{Expiring: 9823}]], [[{Expiring: 9810}], [{Expiring: 9801}]], [[{Expiring: 9789}], [{Expiring: 9788}]], [[{Expiring: 9768}], [{Expiring: 9751}]], [[{Expiring: 9750}], [{Expiring: 9732}]], [[{Expiring: 9727}], [Absent]]]
            has_references: true
          - trial: {plan: *76, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8ec34fc557e14401955\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8ec34fc557e14401955f171b65905ea0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 32c9093e046a40e88bd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "32c9093e046a40e88bdad1cdd19bbcce", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ec34fc557e14401955\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ec34fc557e14401955f171b65905ea0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831446.9750438, length: 0.47139644622802734}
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
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9911}], [{Expiring: 9890}]], [[{Expiring: 15966}], [{Expiring: 15965}]], [[{Expiring: 15954}], [{Expiring: 15934}]], [[{Expiring: 15931}], [{Expiring: 15928}]], [[{Expiring: 15926}], [{Expiring: 15921}]], [[{Expiring: 15912}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: &80 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 79bdb4753a0c4ed2b65\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "79bdb4753a0c4ed2b657ae621dad91a6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0564247a9d41431cbbb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0564247a9d41431cbbb80065ec9a0187", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 79bdb4753a0c4ed2b65\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "79bdb4753a0c4ed2b657ae621dad91a6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: &81
                - *38
                - slot: B
                  request: POST /clock_before_write
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &82 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:07,721] ERROR in app: Exception on /clock_before_write [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 203, in clock_before_write\n    with lease():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:07] \"\e[35m\e[1mPOST /clock_before_write HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831447.4892452, length: 0.5403368473052979}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *80
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9936}], [{Expiring: 9932}]], [[{Expiring: 15987}], [{Expiring: 15987}]], [[{Expiring: 15924}], [{Expiring: 15915}]], [[{Expiring: 15911}], [{Expiring: 15899}]], [[{Expiring: 15895}], [{Expiring: 15879}]], [[{Expiring: 15865}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: &83 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f5b9fcc6ae5242ef8f6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f5b9fcc6ae5242ef8f693cc273b5d484', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 553ae4484a704a5c9b1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "553ae4484a704a5c9b1090c12e6e329e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f5b9fcc6ae5242ef8f6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f5b9fcc6ae5242ef8f693cc273b5d484'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: *81
                endings: *82
                logs:
                  B: "[2027-01-01 19:24:08,381] ERROR in app: Exception on /clock_before_write [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 203, in clock_before_write\n    with lease():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:08] \"\e[35m\e[1mPOST /clock_before_write HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831448.1103444, length: 0.5605573654174805}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9929}], [{Expiring: 9925}]], [[{Expiring: 15970}], [{Expiring: 15969}]], [[{Expiring: 15930}], [{Expiring: 15914}]], [[{Expiring: 15902}], [{Expiring: 15891}]], [[{Expiring: 15886}], [{Expiring: 15869}]], [[{Expiring: 15852}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 203, function: clock_before_write, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*14, [&85 {file: shop.py, line: 43, function: stock, is_package: false}, &86 {file: shop.py, line: 53, function: unguarded, is_package: false}, &84 {file: shop.py, line: 204, function: clock_before_write, is_package: false}]], [*34, [&87 {file: shop.py, line: 57, function: unguarded, is_package: false}, *84]]]
            naming_table: [[3463327077, *85], [3463327077, *86], [3930722962, *87]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
