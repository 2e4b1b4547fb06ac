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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item db0f5a1d32ad41119ce\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'db0f5a1d32ad41119ce714e83fd2d6d8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item db0f5a1d32ad41119ce\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'db0f5a1d32ad41119ce714e83fd2d6d8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 579ac90145754f9cb28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "579ac90145754f9cb285d86f1a0f60c4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 579ac90145754f9cb28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "579ac90145754f9cb285d86f1a0f60c4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &35 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &34 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &111 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&38 {slot: A, request: POST /server_timeout, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /server_timeout, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &33 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793679.6346073, length: 0.2976810932159424}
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
          ports: &22 [20728, 21293, 24089, 26547, 32993, 33581, 34255, 35713, 36693, 38395, 38835, 40659, 41377, 41683, 41979, 42295, 42517, 43053, 43371, 43733, 43987, 44761]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 696de0d4949d47a59d8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "696de0d4949d47a59d866cfb6eed23c4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 696de0d4949d47a59d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "696de0d4949d47a59d866cfb6eed23c4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 864b30c28098458a901\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "864b30c28098458a9019c72f643f684e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 864b30c28098458a901\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "864b30c28098458a9019c72f643f684e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: [&56 {slot: B, request: POST /server_timeout, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &55 {slot: A, request: POST /server_timeout, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &57 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798793679.9813206, length: 0.43302464485168457}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3a0c1252ee7c415bbe7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3a0c1252ee7c415bbe7ce1e2692708c0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3a0c1252ee7c415bbe7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3a0c1252ee7c415bbe7ce1e2692708c0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1117de8e46394d9d9f3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1117de8e46394d9d9f3e8ad12aa85d07", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1117de8e46394d9d9f3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1117de8e46394d9d9f3e8ad12aa85d07"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798793680.4503057, length: 0.32482385635375977}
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
            plan: &90 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dcf7679a695b41b2920\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dcf7679a695b41b2920509f1c59c4d1f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b12870933faa4340a1a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b12870933faa4340a1aa26bd3c90f2a7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dcf7679a695b41b2920\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dcf7679a695b41b2920509f1c59c4d1f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &94 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &95
            - *35
            - *36
            - &91 [&42 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &92 [&43 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &44 [&76 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &45 [&53 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &46 [&54 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &47 [*38, {slot: B, request: POST /server_timeout, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &48 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793680.8380651, length: 0.3676738739013672}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5a8cd008533f44efa02\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5a8cd008533f44efa026a1a392dbb332", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5a8cd008533f44efa02\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5a8cd008533f44efa026a1a392dbb332"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cbda86fea0d143d8983\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cbda86fea0d143d8983f85127c246303', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cbda86fea0d143d8983\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cbda86fea0d143d8983f85127c246303'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793685.1796508, length: 0.18326950073242188}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d070c7b5e3c24cfcb82\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd070c7b5e3c24cfcb821ce448ae1c3bb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d070c7b5e3c24cfcb82\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd070c7b5e3c24cfcb821ce448ae1c3bb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 219f8b6195fb4867a4d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "219f8b6195fb4867a4db7bc81516ae00", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 219f8b6195fb4867a4d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "219f8b6195fb4867a4db7bc81516ae00"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793690.9526145, length: 0.7021048069000244}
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
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7e0a0c2bbe50451983a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7e0a0c2bbe50451983a7e2ad149468eb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7e0a0c2bbe50451983a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7e0a0c2bbe50451983a7e2ad149468eb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 09927559536447c8a70\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "09927559536447c8a7062d7ffded3d51", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 09927559536447c8a70\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "09927559536447c8a7062d7ffded3d51"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793697.4539676, length: 0.3665785789489746}
              changes:
              - *19
              - *20
              - {table: *21, row: ["26", "1"], count: 1}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f3d6afca56ab45c9a33\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f3d6afca56ab45c9a33014f62dd8c1b9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f3d6afca56ab45c9a33\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f3d6afca56ab45c9a33014f62dd8c1b9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b577228ca0654837acd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b577228ca0654837acdd63913c195eaa', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b577228ca0654837acd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b577228ca0654837acdd63913c195eaa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793704.220676, length: 0.6229403018951416}
              changes:
              - *19
              - *20
              - {table: *21, row: ["31", "1"], count: 1}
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
          - trial: {plan: *23, conditions: &40 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4eda9687fe0d4f82aac\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4eda9687fe0d4f82aac8f6be91d74c9f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4eda9687fe0d4f82aac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4eda9687fe0d4f82aac8f6be91d74c9f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9ed8414f6ff3426889d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9ed8414f6ff3426889d8e1371ea132c7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9ed8414f6ff3426889d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9ed8414f6ff3426889d8e1371ea132c7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *30
                trace: *31
                reached: 0
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798793682.971773, length: 0.5165178775787354}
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
                  states: [[[Absent], [{Expiring: 2975}]], [[{Expiring: 9943}], [{Expiring: 9937}]], [[{Expiring: 9921}], [{Expiring: 9914}]], [[{Expiring: 9912}], [{Expiring: 9901}]], [[{Expiring: 9898}], [{Expiring: 9893}]], [[{Expiring: 9885}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9926}], [{Expiring: 9909}]], [[{Expiring: 9903}], [{Expiring: 9897}]], [[{Expiring: 9878}], [Absent]]]
            has_references: false
          - trial: {plan: &41 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9e84f700fc5d4c8fb65\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9e84f700fc5d4c8fb650e1705b6cf579", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1f6f78fcf3774c47b84\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1f6f78fcf3774c47b84e2f795766fbf8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9e84f700fc5d4c8fb65\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9e84f700fc5d4c8fb650e1705b6cf579"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798793683.525193, length: 0.3570828437805176}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9867}], [{Expiring: 9853}]], [[{Expiring: 9834}], [{Expiring: 9815}]], [[{Expiring: 9807}], [{Expiring: 9788}]], [[{Expiring: 9777}], [{Expiring: 9764}]], [[{Expiring: 9755}], [{Expiring: 9737}]], [[{Expiring: 9724}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &58 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 60068d1b482e49fa82a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "60068d1b482e49fa82ac58fd4d9f5e87", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 20c09755b77f460d9bb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "20c09755b77f460d9bba0f2a2f5a3cbe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &60 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &61 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &62 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 20c09755b77f460d9bb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "20c09755b77f460d9bba0f2a2f5a3cbe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 60068d1b482e49fa82a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "60068d1b482e49fa82ac58fd4d9f5e87"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *35
                - *49
                - [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&66 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&71 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&72 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&73 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *52
                - [*53, 8]
                - &101 [*54, 9]
                reached: 1
                exchanges: [*55, *56]
                endings: *57
                logs: {}
                state:
                  clock: {start: 1798793683.9801078, length: 0.5925824642181396}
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
                  states: [[[Absent], [{Expiring: 2967}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9936}], [{Expiring: 9926}]], [[{Expiring: 9916}], [{Expiring: 9899}]], [[{Expiring: 9885}], [{Expiring: 9877}]], [[{Expiring: 9871}], [{Expiring: 9856}]], [[{Expiring: 9851}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &59 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f0109bb532244f4eab0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f0109bb532244f4eab01efe319b830b0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3a1028538fd0450eae8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3a1028538fd0450eae870ce799951cfe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f0109bb532244f4eab0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f0109bb532244f4eab01efe319b830b0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3a1028538fd0450eae8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3a1028538fd0450eae870ce799951cfe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *35
                - *36
                - *63
                - *64
                - &67 [*42, 5]
                - &69 [*65, 6]
                - &70 [*66, 7]
                - &68 [*53, 4]
                - &77 [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - &78 [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - &79 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - &80 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &81 [*38, *56]
                endings: &82 {A: *18, B: *18}
                logs: {}
                state:
                  clock: {start: 1798793684.645071, length: 0.502047061920166}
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
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9965}], [{Expiring: 9961}]], [[{Expiring: 9953}], [{Expiring: 9944}]], [[{Expiring: 9935}], [{Expiring: 9930}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9922}], [{Expiring: 9918}]], [[{Expiring: 9904}], [{Expiring: 9893}]], [[{Expiring: 9864}], [{Expiring: 9843}]], [[{Expiring: 9837}], [{Expiring: 9835}]], [[{Expiring: 9822}], [{Expiring: 9820}]], [[{Expiring: 9817}], [{Expiring: 9816}]], [[{Expiring: 9801}], [Absent]]]
            has_references: true
          - trial: {plan: *59, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b26b59639bf647b0afb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b26b59639bf647b0afb59ca3cdda94de', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7d443606f943475c8f3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7d443606f943475c8f3a69a30fbaf6eb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b26b59639bf647b0afb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b26b59639bf647b0afb59ca3cdda94de'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - *36
                - *63
                - *64
                - *67
                - *68
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798793685.3909724, length: 0.30617713928222656}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9956}], [{Expiring: 9947}]], [[{Expiring: 9944}], [{Expiring: 9936}]], [[{Expiring: 9920}], [{Expiring: 9918}]], [[{Expiring: 9821}], [{Expiring: 9812}]], [[{Expiring: 9794}], [{Expiring: 9792}]], [[{Expiring: 9790}], [Absent]]]
            has_references: false
          - trial: {plan: *59, conditions: &74 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: true}, is_replay: true}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 26b77896efae4454b52\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "26b77896efae4454b527a0a1cb90f5e3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &85 {Error: {message: the connection was closed, conflict: null}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 362191dfb47042f68f0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "362191dfb47042f68f029748c53f5dc6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 362191dfb47042f68f0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "362191dfb47042f68f029748c53f5dc6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 26b77896efae4454b52\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "26b77896efae4454b527a0a1cb90f5e3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Ended: A}]
                trace:
                - *35
                - *36
                - *63
                - *64
                - *67
                - *69
                - *70
                - [*71, 8]
                - [*72, 9]
                - [*73, 10]
                - *68
                - &93 [*54, 11]
                reached: 1
                exchanges: &88 [{slot: A, request: POST /server_timeout, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *56]
                endings: &89 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *18}
                logs:
                  A: "[2027-01-01 08:54:49,309] ERROR in app: Exception on /server_timeout [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 182, in <lambda>\n    \"server_timeout\", lease, lambda: unguarded(options=\"-c idle_in_transaction_session_timeout=900\")\n                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 52, in unguarded\n    with connect(**options) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 188, in __exit__\n    self.commit()\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 321, in commit\n    self.wait(self._commit_gen())\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 506, in wait\n    return waiting.wait(\n           ^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/waiting.pyx\", line 416, in psycopg_binary._psycopg.wait_c\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 589, in _commit_gen\n    yield from self._exec_command(b\"COMMIT\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 467, in _exec_command\n    results: list[PGresult] = (yield from generators.execute(self.pgconn))\n                               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/generators.pyx\", line 114, in execute\n  File \"psycopg_binary/_psycopg/generators.pyx\", line 177, in fetch_many\n  File \"psycopg_binary/_psycopg/generators.pyx\", line 168, in psycopg_binary._psycopg.fetch_many\n  File \"psycopg_binary/_psycopg/generators.pyx\", line 232, in fetch\npsycopg.OperationalError: consuming input failed: server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n127.0.0.1 - - [01/Jan/2027 08:54:49] \"\e[35m\e[1mPOST /server_timeout HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793685.7465522, length: 3.761643648147583}
                  changes:
                  - *19
                  - *20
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 2949}], [{Expiring: 2931}]], [[{Expiring: 2923}], [{Expiring: 2903}]], [[{Expiring: 2893}], [{Expiring: 2888}]], [[Absent], [{Expiring: 2969}]], [[{Expiring: 2881}], [{Expiring: 2864}]], [[{Expiring: 2855}], [{Expiring: 2823}]], [[{Expiring: 2818}], [{Expiring: 2805}]], [[{Expiring: 2786}], [{Expiring: 2766}]], [[{Expiring: 2747}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &75 {order: [A, B], pauses: [*37], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2179196966a14b01b98\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2179196966a14b01b984d395a4b2c5e5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b70c58b5e3424a779e6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b70c58b5e3424a779e6a8982c09fd5a9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2179196966a14b01b98\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2179196966a14b01b984d395a4b2c5e5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b70c58b5e3424a779e6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b70c58b5e3424a779e6a8982c09fd5a9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *35
                - *36
                - *63
                - &83 [*42, 4]
                - &86 [*65, 5]
                - &87 [*66, 6]
                - &84 [*76, 3]
                - &103 [*53, 7]
                - *77
                - *78
                - *79
                - *80
                reached: 1
                exchanges: *81
                endings: *82
                logs: {}
                state:
                  clock: {start: 1798793689.6334856, length: 1.1442577838897705}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["19", "1"], count: 1}
                  - {table: *21, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9875}], [{Expiring: 9841}]], [[{Expiring: 9827}], [{Expiring: 9800}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9877}], [{Expiring: 9821}]], [[{Expiring: 9813}], [{Expiring: 9788}]], [[{Expiring: 9739}], [{Expiring: 9722}]], [[{Expiring: 9665}], [{Expiring: 9647}]], [[{Expiring: 9631}], [{Expiring: 9609}]], [[{Expiring: 9495}], [{Expiring: 9483}]], [[{Expiring: 9443}], [{Expiring: 9432}]], [[{Expiring: 9404}], [Absent]]]
            has_references: true
          - trial: {plan: *75, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 44ac1af91ef34c4b916\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "44ac1af91ef34c4b9164a9a95e03edc9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bf99094716bc464abbd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bf99094716bc464abbd642ab08f83c61', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 44ac1af91ef34c4b916\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "44ac1af91ef34c4b9164a9a95e03edc9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &104 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &105
                - *35
                - *36
                - *63
                - *83
                - *84
                - *45
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798793691.7834072, length: 0.6069509983062744}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9871}], [{Expiring: 9869}]], [[{Expiring: 9854}], [{Expiring: 9827}]], [[{Expiring: 9703}], [{Expiring: 9684}]], [[{Expiring: 9631}], [{Expiring: 9615}]], [[{Expiring: 9598}], [{Expiring: 9585}]], [[{Expiring: 9555}], [Absent]]]
            has_references: false
          - trial: {plan: *75, conditions: *74, is_replay: true}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 670387cf7b9444bfb2c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "670387cf7b9444bfb2c5c19d61a5f153", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - &106 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2dda685afb9c4b8c86f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2dda685afb9c4b8c86fc3307cbb07aa2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2dda685afb9c4b8c86f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2dda685afb9c4b8c86fc3307cbb07aa2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 670387cf7b9444bfb2c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "670387cf7b9444bfb2c5c19d61a5f153"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Ended: A}]
                trace:
                - *35
                - *36
                - *63
                - *83
                - *86
                - *87
                - [*71, 7]
                - [*72, 8]
                - [*73, 9]
                - *84
                - [*54, 10]
                reached: 1
                exchanges: *88
                endings: *89
                logs:
                  A: "[2027-01-01 08:54:56,321] ERROR in app: Exception on /server_timeout [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 182, in <lambda>\n    \"server_timeout\", lease, lambda: unguarded(options=\"-c idle_in_transaction_session_timeout=900\")\n                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 58, in unguarded\n    order(db, item)\n  File \"/locklab/tests/check-app/locks/shop.py\", line 47, in order\n    db.execute(\"INSERT INTO orders (item) VALUES (%s)\", [item])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.OperationalError: consuming input failed: server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n127.0.0.1 - - [01/Jan/2027 08:54:56] \"\e[35m\e[1mPOST /server_timeout HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793692.5477543, length: 3.956841230392456}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["23", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: [!bytes 'shop:item']
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 2942}], [{Expiring: 2940}]], [[{Expiring: 2934}], [{Expiring: 2928}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 2849}], [{Expiring: 2834}]], [[{Expiring: 2823}], [{Expiring: 2763}]], [[{Expiring: 2751}], [{Expiring: 2731}]], [[{Expiring: 2721}], [{Expiring: 2648}]], [[{Expiring: 2637}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *90, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 487c4ce70efc4b58936\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "487c4ce70efc4b5893643e73f4f63f53", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9f325655a27249e693a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9f325655a27249e693aaca412090e031", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9f325655a27249e693a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9f325655a27249e693aaca412090e031"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 487c4ce70efc4b58936\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "487c4ce70efc4b5893643e73f4f63f53"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *35
                - *36
                - *91
                - &96 [*65, 4]
                - &97 [*66, 5]
                - &98 [*71, 6]
                - &99 [*72, 7]
                - &100 [*73, 8]
                - *92
                - [*76, 9]
                - [*53, 10]
                - *93
                reached: 1
                exchanges: *81
                endings: *82
                logs: {}
                state:
                  clock: {start: 1798793696.6219246, length: 0.7222704887390137}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["24", "1"], count: 1}
                  - {table: *21, row: ["25", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9947}], [{Expiring: 9929}]], [[Absent], [{Expiring: 2964}]], [[{Expiring: 9900}], [{Expiring: 9894}]], [[{Expiring: 9876}], [{Expiring: 9869}]], [[{Expiring: 9867}], [{Expiring: 9859}]], [[{Expiring: 9851}], [{Expiring: 9836}]], [[{Expiring: 9831}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *90, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fa54ebf1d6234012ab7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fa54ebf1d6234012ab72dda802e7c920', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d6172ea5d9894f6698b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd6172ea5d9894f6698b70af7c1790aac', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fa54ebf1d6234012ab7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fa54ebf1d6234012ab72dda802e7c920'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *94
                trace: *95
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798793697.98371, length: 0.7165348529815674}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["27", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9935}], [{Expiring: 9927}]], [[{Expiring: 9764}], [{Expiring: 9731}]], [[{Expiring: 9683}], [{Expiring: 9659}]], [[{Expiring: 9631}], [{Expiring: 9616}]], [[{Expiring: 9572}], [{Expiring: 9552}]], [[{Expiring: 9510}], [Absent]]]
            has_references: false
          - trial: {plan: *90, conditions: *74, is_replay: true}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c2d271eb0bc843aa899\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c2d271eb0bc843aa899db6a35f5f39e1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9c1f5a8bdc86415e9e0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9c1f5a8bdc86415e9e0fa87d486cc246", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9c1f5a8bdc86415e9e0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9c1f5a8bdc86415e9e0fa87d486cc246"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c2d271eb0bc843aa899\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c2d271eb0bc843aa899db6a35f5f39e1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
                trace:
                - *35
                - *36
                - *91
                - *96
                - *97
                - *98
                - *99
                - *100
                - *92
                - *101
                reached: 1
                exchanges: *88
                endings: *89
                logs:
                  A: "[2027-01-01 08:55:02,603] ERROR in app: Exception on /server_timeout [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 182, in <lambda>\n    \"server_timeout\", lease, lambda: unguarded(options=\"-c idle_in_transaction_session_timeout=900\")\n                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 57, in unguarded\n    db.execute(\"UPDATE items SET stock = %s WHERE id = %s\", [left - 1, item])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.OperationalError: consuming input failed: server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n127.0.0.1 - - [01/Jan/2027 08:55:02] \"\e[35m\e[1mPOST /server_timeout HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793698.9250736, length: 3.870224952697754}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["28", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: [!bytes 'shop:item']
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 2907}], [{Expiring: 2876}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 2898}], [{Expiring: 2884}]], [[{Expiring: 2880}], [{Expiring: 2869}]], [[{Expiring: 2844}], [{Expiring: 2835}]], [[{Expiring: 2832}], [{Expiring: 2830}]], [[{Expiring: 2787}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &102 {order: [A, B], pauses: [*37, *51], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *102
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 84b82d1d18dd4a7a9d8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "84b82d1d18dd4a7a9d8a482e04cc167d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0ed67de4e38e47eaa7b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0ed67de4e38e47eaa7b215ffc3d7e324", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 84b82d1d18dd4a7a9d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "84b82d1d18dd4a7a9d8a482e04cc167d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *62
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0ed67de4e38e47eaa7b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0ed67de4e38e47eaa7b215ffc3d7e324"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Paused: 9}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *35
                - *36
                - *63
                - *83
                - *86
                - *87
                - *84
                - *103
                - *77
                - [&107 {id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [&108 {id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [&109 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *81
                endings: *82
                logs: {}
                state:
                  clock: {start: 1798793703.0422385, length: 0.9922804832458496}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["29", "1"], count: 1}
                  - {table: *21, row: ["30", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2974}]], [[{Expiring: 9951}], [{Expiring: 9932}]], [[{Expiring: 9917}], [{Expiring: 9881}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9927}], [{Expiring: 9913}]], [[{Expiring: 9898}], [{Expiring: 9885}]], [[{Expiring: 9824}], [{Expiring: 9818}]], [[{Expiring: 9777}], [{Expiring: 9760}]], [[{Expiring: 9729}], [{Expiring: 9723}]], [[{Expiring: 9683}], [{Expiring: 9677}]], [[{Expiring: 9640}], [{Expiring: 9637}]], [[{Expiring: 9626}], [Absent]]]
            has_references: true
          - trial: {plan: *102, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *102
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2a0644a3727f4d2ba1a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2a0644a3727f4d2ba1a7bec501016504", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f6876404f8ad4325843\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f6876404f8ad43258431a8c799cad264', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2a0644a3727f4d2ba1a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2a0644a3727f4d2ba1a7bec501016504"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *104
                trace: *105
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798793705.0213306, length: 0.5599784851074219}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["32", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2986}]], [[{Expiring: 9903}], [{Expiring: 9895}]], [[{Expiring: 9877}], [{Expiring: 9845}]], [[{Expiring: 9734}], [{Expiring: 9724}]], [[{Expiring: 9684}], [{Expiring: 9679}]], [[{Expiring: 9668}], [{Expiring: 9662}]], [[{Expiring: 9639}], [Absent]]]
            has_references: false
          - trial: {plan: *102, conditions: *74, is_replay: true}
            run:
              Ok:
                plan: *102
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b73c0296b3554ed8a76\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b73c0296b3554ed8a7630f3a71089ff1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *106
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 492851132693421b959\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "492851132693421b95919b1aeee41374", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b73c0296b3554ed8a76\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b73c0296b3554ed8a7630f3a71089ff1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 492851132693421b959\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "492851132693421b95919b1aeee41374"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *35
                - *36
                - *63
                - *83
                - *86
                - *87
                - [{id: *37, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&112 {id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [*107, 7]
                - [*108, 9]
                - [*109, 10]
                reached: 2
                exchanges: *88
                endings: *89
                logs:
                  A: "[2027-01-01 08:55:09,179] ERROR in app: Exception on /server_timeout [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 182, in <lambda>\n    \"server_timeout\", lease, lambda: unguarded(options=\"-c idle_in_transaction_session_timeout=900\")\n                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 58, in unguarded\n    order(db, item)\n  File \"/locklab/tests/check-app/locks/shop.py\", line 47, in order\n    db.execute(\"INSERT INTO orders (item) VALUES (%s)\", [item])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.OperationalError: consuming input failed: server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n127.0.0.1 - - [01/Jan/2027 08:55:09] \"\e[35m\e[1mPOST /server_timeout HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793705.7593455, length: 3.74086332321167}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["33", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: [!bytes 'shop:item']
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 2897}], [{Expiring: 2869}]], [[{Expiring: 2851}], [{Expiring: 2828}]], [[Absent], [{Expiring: 2982}]], [[{Expiring: 2908}], [{Expiring: 2906}]], [[{Expiring: 2900}], [{Expiring: 2893}]], [[{Expiring: 2883}], [{Expiring: 2880}]], [[{Expiring: 2870}], [{Expiring: 2866}]], [[{Expiring: 2822}], [{Expiring: 2811}]], [[{Expiring: 2795}], [{Expiring: 2794}]], [[{Expiring: 2775}], [Absent]]]
            has_references: false
          - trial: {plan: &110 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *110
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85118767b72e4abb904\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "85118767b72e4abb904f927a0f7aa72d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 85118767b72e4abb904\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "85118767b72e4abb904f927a0f7aa72d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f76a6ef703364bc4945\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f76a6ef703364bc49455c879dab634af', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f76a6ef703364bc4945\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f76a6ef703364bc49455c879dab634af'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *35
                - *36
                - *63
                - *64
                - *111
                - [*42, 6]
                - [*112, 5]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*108, 8]
                - [*109, 9]
                reached: 2
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798793709.6517622, length: 0.8413815498352051}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["34", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9913}], [{Expiring: 9895}]], [[{Expiring: 9873}], [{Expiring: 9842}]], [[{Expiring: 9827}], [{Expiring: 9822}]], [[{Expiring: 9804}], [{Expiring: 9782}]], [[Absent], [{Expiring: 2979}]], [[{Expiring: 9921}], [{Expiring: 9901}]], [[{Expiring: 9867}], [{Expiring: 9848}]], [[{Expiring: 9828}], [{Expiring: 9812}]], [[{Expiring: 9786}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
