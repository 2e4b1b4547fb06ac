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
      serial: &41
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f7ce7bb5850d4d8bb41\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f7ce7bb5850d4d8bb414818702b465f1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &6 {Redis: {name: GET, text: 'GET shop:item', arguments: [!bytes 'shop:item'], keys: [[GET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f7ce7bb5850d4d8bb41\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f7ce7bb5850d4d8bb41\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f7ce7bb5850d4d8bb414818702b465f1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9b2da0cbf3a94e30ba7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9b2da0cbf3a94e30ba7e3de6b1d636bd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9b2da0cbf3a94e30ba7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9b2da0cbf3a94e30ba7e3de6b1d636bd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &32
        - &36 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &15 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &38 [{id: &45 {actor: A, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: &35 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &65 [{id: &39 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &66 [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &17 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &33 [&40 {slot: A, request: POST /recheck_before_write, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /recheck_before_write, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &34 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831422.8380523, length: 0.8075761795043945}
          changes:
          - &20
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &21
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &22 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [19046, 23715, 23746, 27983, 33281, 34493, 35703, 35717, 36643, 38471, 39105, 40767, 40807, 41235, 43079, 44487, 44547, 44637, 45013, 45575, 45837, 46233]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 15f00c3be7da47159a2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "15f00c3be7da47159a2917ca0344ec68", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "15f00c3be7da47159a2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15f00c3be7da47159a2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15f00c3be7da47159a2917ca0344ec68"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2c4c37c361ce4e45920\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2c4c37c361ce4e45920b0e9eef014c54", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2c4c37c361ce4e45920\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2c4c37c361ce4e45920b0e9eef014c54"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &53 {actor: B, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &54 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &55 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: [&60 {slot: B, request: POST /recheck_before_write, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &59 {slot: A, request: POST /recheck_before_write, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &61 {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1798831423.6993155, length: 0.7227866649627686}
          changes:
          - *20
          - *21
          - {table: *22, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7e9eb8b2c0bf4ed38b2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7e9eb8b2c0bf4ed38b26aebbeb19f7b0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "7e9eb8b2c0bf4ed38b2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7e9eb8b2c0bf4ed38b2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7e9eb8b2c0bf4ed38b26aebbeb19f7b0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5c9639d56ca340d899c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5c9639d56ca340d899c3a8b2c45d642f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5c9639d56ca340d899c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5c9639d56ca340d899c3a8b2c45d642f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *34
        logs: {}
        state:
          clock: {start: 1798831424.5045311, length: 0.6141355037689209}
          changes:
          - *20
          - *21
          - {table: *22, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &80 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f043ad2f078f4210a1d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f043ad2f078f4210a1d35793e2e8062b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f043ad2f078f4210a1d\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 191becc7e3574747b82\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "191becc7e3574747b8290788a53a62dc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f043ad2f078f4210a1d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f043ad2f078f4210a1d35793e2e8062b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &81 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &82
            - *36
            - *37
            - *38
            - [&44 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&46 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &47 [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &48 [&57 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &49 [&58 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &50 [*40, {slot: B, request: POST /recheck_before_write, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &51 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831425.2138813, length: 0.5622854232788086}
              changes:
              - *20
              - *21
              - {table: *22, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
        serial: *41
        order_varies: false
        entries:
        - Reference:
            plan: *24
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ca2a2687911f4125bf0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ca2a2687911f4125bf095c0f962f3068', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "ca2a2687911f4125bf0\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ca2a2687911f4125bf0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ca2a2687911f4125bf095c0f962f3068'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1e8114ad1146438586f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1e8114ad1146438586f459f9af1bdc4d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1e8114ad1146438586f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1e8114ad1146438586f459f9af1bdc4d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *31
            trace: *32
            reached: 0
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798831432.9233446, length: 0.5014736652374268}
              changes:
              - *20
              - *21
              - {table: *22, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *24, conditions: &42 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5886f357c13d4cb98c5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5886f357c13d4cb98c5be571b11a4b7b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5886f357c13d4cb98c5\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5886f357c13d4cb98c5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5886f357c13d4cb98c5be571b11a4b7b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 65e67e24f6954431a11\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "65e67e24f6954431a115706dd6f310bf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 65e67e24f6954431a11\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "65e67e24f6954431a115706dd6f310bf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *31
                trace: *32
                reached: 0
                exchanges: *33
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831428.8972936, length: 1.0602149963378906}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 2945}]], [[{Expiring: 9918}], [{Expiring: 9911}]], [[{Expiring: 9892}], [{Expiring: 9881}]], [[{Expiring: 9854}], [{Expiring: 9837}]], [[{Expiring: 9817}], [{Expiring: 9785}]], [[{Expiring: 9767}], [{Expiring: 9760}]], [[{Expiring: 9726}], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9843}], [{Expiring: 9840}]], [[{Expiring: 9826}], [{Expiring: 9812}]], [[{Expiring: 9792}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bd62413838d642fbab4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bd62413838d642fbab4639185ba33d0f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1732bd6b135446eeb10\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1732bd6b135446eeb10d26e9d13c4017", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "bd62413838d642fbab4\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bd62413838d642fbab4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bd62413838d642fbab4639185ba33d0f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *36
                - &52 [*44, 2]
                - &56 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [*46, 4]
                - *47
                - *48
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831430.0647235, length: 0.8545856475830078}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 2978}]], [[{Expiring: 9566}], [{Expiring: 9503}]], [[{Expiring: 9468}], [{Expiring: 9439}]], [[{Expiring: 9436}], [{Expiring: 9435}]], [[{Expiring: 9434}], [{Expiring: 9408}]], [[{Expiring: 9400}], [{Expiring: 9390}]], [[{Expiring: 9384}], [{Expiring: 9375}]], [[{Expiring: 9374}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &62 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7d9d4aa2b0254130872\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7d9d4aa2b0254130872196efced606ca", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4dfa151d49584ad993d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4dfa151d49584ad993d16dd13ca57e7d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &68 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4dfa151d49584ad993d\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &70 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4dfa151d49584ad993d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4dfa151d49584ad993d16dd13ca57e7d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7d9d4aa2b0254130872\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7d9d4aa2b0254130872196efced606ca"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *36
                - *52
                - [&71 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&72 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&73 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *56
                - [*57, 9]
                - [*58, 10]
                reached: 1
                exchanges: [*59, *60]
                endings: *61
                logs: {}
                state:
                  clock: {start: 1798831430.9750464, length: 0.61391282081604}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *62
                  states: [[[Absent], [{Expiring: 2997}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9929}], [{Expiring: 9919}]], [[{Expiring: 9910}], [{Expiring: 9901}]], [[{Expiring: 9894}], [{Expiring: 9873}]], [[{Expiring: 9862}], [{Expiring: 9858}]], [[{Expiring: 9854}], [{Expiring: 9853}]], [[{Expiring: 9843}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &63 {order: [A, B], pauses: [*17, *11], swaps_workers: false}, conditions: *62, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4054d41089f94cd1bd7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4054d41089f94cd1bd74a5a9ef031729", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4054d41089f94cd1bd7\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4054d41089f94cd1bd7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4054d41089f94cd1bd74a5a9ef031729"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c65b2f0e3aa44b1096c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c65b2f0e3aa44b1096c685e800a44553', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c65b2f0e3aa44b1096c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c65b2f0e3aa44b1096c685e800a44553'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *37
                - *38
                - *64
                - *65
                - *66
                - [*44, 7]
                - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *33
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831431.644863, length: 0.6260826587677002}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *62
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9865}], [{Expiring: 9861}]], [[{Expiring: 9860}], [{Expiring: 9838}]], [[{Expiring: 9816}], [{Expiring: 9793}]], [[{Expiring: 9764}], [{Expiring: 9756}]], [[{Expiring: 9742}], [{Expiring: 9740}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9921}], [{Expiring: 9917}]], [[{Expiring: 9900}], [{Expiring: 9893}]], [[{Expiring: 9892}], [{Expiring: 9884}]], [[{Expiring: 9878}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *62, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item eb586d0393794176933\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eb586d0393794176933d15618e0f47de', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "eb586d0393794176933\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0681aac67dc1492c80b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0681aac67dc1492c80b9c0acd464bc17", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0681aac67dc1492c80b\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *69
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eb586d0393794176933\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eb586d0393794176933d15618e0f47de'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0681aac67dc1492c80b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0681aac67dc1492c80b9c0acd464bc17"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &76 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace: &77
                - *36
                - *37
                - *38
                - *64
                - *65
                - &74 [*44, 6]
                - [*71, 7]
                - [*72, 8]
                - [*73, 9]
                - &75 [*57, 5]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: *55, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                reached: 1
                exchanges: &78 [*40, *60]
                endings: &79 {A: *19, B: *19}
                logs: {}
                state:
                  clock: {start: 1798831432.3142219, length: 0.512563943862915}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["14", "1"], count: 1}
                  - {table: *22, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *62
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9918}], [{Expiring: 9912}]]
                  - [[{Expiring: 9904}], [{Expiring: 9904}]]
                  - [[{Expiring: 9901}], [{Expiring: 9897}]]
                  - [[{Expiring: 9888}], [{Expiring: 9881}]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9937}], [{Expiring: 9934}]]
                  - [[{Expiring: 9930}], [{Expiring: 9930}]]
                  - [[{Expiring: 9919}], [{Expiring: 9910}]]
                  - [[{Expiring: 9878}], [{Expiring: 9864}]]
                  - [[{Expiring: 9862}], [{Expiring: 9850}]]
                  - [[{Expiring: 9834}], [{Expiring: 9830}]]
                  - [[{Expiring: 9818}], [{Expiring: 9812}]]
                  - [[{Expiring: 9805}], [Absent]]
            has_references: true
          - trial: {plan: *67, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item db406593a9be4b7883c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'db406593a9be4b7883c6bc19b4d947bf', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "db406593a9be4b7883c\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 037425e373834e65acf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "037425e373834e65acf56e733594d831", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item db406593a9be4b7883c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'db406593a9be4b7883c6bc19b4d947bf'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 7}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *64
                - *65
                - *74
                - *75
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831433.4891906, length: 0.2393202781677246}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9909}], [{Expiring: 9905}]], [[{Expiring: 9902}], [{Expiring: 9902}]], [[{Expiring: 9897}], [{Expiring: 9892}]], [[{Expiring: 9891}], [{Expiring: 9890}]], [[{Expiring: 9852}], [{Expiring: 9851}]], [[{Expiring: 9842}], [{Expiring: 9835}]], [[{Expiring: 9830}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: *62, is_replay: true}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2cde3c38f5de497a9e2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2cde3c38f5de497a9e22b9571bf618f3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2cde3c38f5de497a9e2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1e077db8893745d2834\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1e077db8893745d28347a854c1723a8a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1e077db8893745d2834\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *69
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2cde3c38f5de497a9e2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2cde3c38f5de497a9e22b9571bf618f3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1e077db8893745d2834\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1e077db8893745d28347a854c1723a8a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *76
                trace: *77
                reached: 1
                exchanges: *78
                endings: *79
                logs: {}
                state:
                  clock: {start: 1798831433.7514079, length: 0.40637731552124023}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["18", "1"], count: 1}
                  - {table: *22, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *62
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9953}], [{Expiring: 9951}]]
                  - [[{Expiring: 9950}], [{Expiring: 9942}]]
                  - [[{Expiring: 9940}], [{Expiring: 9937}]]
                  - [[{Expiring: 9936}], [{Expiring: 9932}]]
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9942}], [{Expiring: 9937}]]
                  - [[{Expiring: 9932}], [{Expiring: 9930}]]
                  - [[{Expiring: 9926}], [{Expiring: 9922}]]
                  - [[{Expiring: 9892}], [{Expiring: 9883}]]
                  - [[{Expiring: 9858}], [{Expiring: 9855}]]
                  - [[{Expiring: 9827}], [{Expiring: 9815}]]
                  - [[{Expiring: 9811}], [{Expiring: 9805}]]
                  - [[{Expiring: 9794}], [Absent]]
            has_references: true
          - trial: {plan: *80, conditions: &83 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9b654fdcc09049ada8d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9b654fdcc09049ada8db1bb69f6248b0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9b654fdcc09049ada8d\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a115a135447d45e4b99\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a115a135447d45e4b994cce6e757415c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9b654fdcc09049ada8d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9b654fdcc09049ada8db1bb69f6248b0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *81
                trace: *82
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831434.3647852, length: 0.5911293029785156}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9852}], [{Expiring: 9846}]], [[{Expiring: 9831}], [{Expiring: 9819}]], [[{Expiring: 15984}], [{Expiring: 15981}]], [[{Expiring: 15956}], [{Expiring: 15939}]], [[{Expiring: 15936}], [{Expiring: 15919}]], [[{Expiring: 15916}], [{Expiring: 15904}]], [[{Expiring: 15896}], [Absent]]]
            has_references: false
          - trial: {plan: *80, conditions: &84 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 640b63f921654ab581e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "640b63f921654ab581ee9966019ed658", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "640b63f921654ab581e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 37acf476a2b546dd91d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "37acf476a2b546dd91dbdd9337f4ea0f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 640b63f921654ab581e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "640b63f921654ab581ee9966019ed658"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *81
                trace: *82
                reached: 1
                exchanges: &85
                - *40
                - slot: B
                  request: POST /recheck_before_write
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &86 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:23:55,501] ERROR in app: Exception on /recheck_before_write [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 188, in recheck_before_write\n    with lease() as token:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:23:55] \"\e[35m\e[1mPOST /recheck_before_write HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831435.062501, length: 0.8062229156494141}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *84
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9904}], [{Expiring: 9880}]], [[{Expiring: 9850}], [{Expiring: 9850}]], [[{Expiring: 15977}], [{Expiring: 15972}]], [[{Expiring: 15883}], [{Expiring: 15859}]], [[{Expiring: 15835}], [{Expiring: 15819}]], [[{Expiring: 15805}], [{Expiring: 15802}]], [[{Expiring: 15787}], [Absent]]]
            has_references: false
          - trial: {plan: *80, conditions: &87 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0b47edcbb73c4dccbbd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0b47edcbb73c4dccbbd53b599872e270", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0b47edcbb73c4dccbbd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b5ac474a67d94665abd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b5ac474a67d94665abd8c0ce7dedae1e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0b47edcbb73c4dccbbd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0b47edcbb73c4dccbbd53b599872e270"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *81
                trace: *82
                reached: 1
                exchanges: *85
                endings: *86
                logs:
                  B: "[2027-01-01 19:23:56,353] ERROR in app: Exception on /recheck_before_write [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 188, in recheck_before_write\n    with lease() as token:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:23:56] \"\e[35m\e[1mPOST /recheck_before_write HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831435.9620674, length: 0.6688277721405029}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9880}], [{Expiring: 9872}]], [[{Expiring: 9860}], [{Expiring: 9855}]], [[{Expiring: 15984}], [{Expiring: 15967}]], [[{Expiring: 15890}], [{Expiring: 15875}]], [[{Expiring: 15866}], [{Expiring: 15862}]], [[{Expiring: 15858}], [{Expiring: 15856}]], [[{Expiring: 15850}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 188, function: recheck_before_write, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*15, [&89 {file: shop.py, line: 43, function: stock, is_package: false}, &90 {file: shop.py, line: 53, function: unguarded, is_package: false}, &88 {file: shop.py, line: 189, function: recheck_before_write, is_package: false}]], [*35, [&91 {file: shop.py, line: 57, function: unguarded, is_package: false}, *88]]]
            naming_table: [[3463327077, *89], [3463327077, *90], [3930722962, *91]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
