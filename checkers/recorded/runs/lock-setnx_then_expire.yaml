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
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 59a2cf01f9a545da990\u2026", arguments: [!bytes 'shop:item', !bytes "59a2cf01f9a545da99073ef2ca9e92cc"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Redis: {name: EXPIRE, text: 'EXPIRE shop:item 3', arguments: [!bytes 'shop:item', [51]], keys: [[EXPIRE, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 59a2cf01f9a545da990\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "59a2cf01f9a545da99073ef2ca9e92cc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 8c529e7b54c44597a13\u2026", arguments: [!bytes 'shop:item', !bytes "8c529e7b54c44597a13e5cae337340ba"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &7 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8c529e7b54c44597a13\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8c529e7b54c44597a13e5cae337340ba"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &33
        - &36 [{id: &13 {actor: A, label: 2887090441, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &71 [{id: &14 {actor: A, label: 4206271300, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &72 [{id: &15 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &73 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &74 [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &17 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &8 {actor: B, label: 2887090441, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 4206271300, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &34 [&38 {slot: A, request: POST /setnx_then_expire, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /setnx_then_expire, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &35 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831485.563837, length: 0.7089443206787109}
          changes:
          - &20
            table: &4 {name: items, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &21
            table: *4
            row: ["1", "1", "0"]
            count: -1
          - {table: &22 {name: orders, columns: [*5, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [18980, 21504, 22807, 25941, 35355, 35513, 35567, 35615, 37511, 37665, 38371, 38669, 39391, 40391, 40615, 41287, 43269, 43877, 44865, 44985, 45601, 46075]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 5a5f9d9aa6cb4dd4af6\u2026", arguments: [!bytes 'shop:item', !bytes "5a5f9d9aa6cb4dd4af6e6b774b0817bf"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5a5f9d9aa6cb4dd4af6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5a5f9d9aa6cb4dd4af6e6b774b0817bf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item ee59c0b5df104e1fb8b\u2026", arguments: [!bytes 'shop:item', !bytes 'ee59c0b5df104e1fb8be6275aa40ac5c'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ee59c0b5df104e1fb8b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ee59c0b5df104e1fb8be6275aa40ac5c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace: &49
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &62 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &50 [&68 {slot: B, request: POST /setnx_then_expire, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &67 {slot: A, request: POST /setnx_then_expire, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &51 {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1798831486.3366218, length: 0.5054328441619873}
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
        - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 6548f1b13fe64ef5b3e\u2026", arguments: [!bytes 'shop:item', !bytes "6548f1b13fe64ef5b3ef6014b59fa166"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - *27
        - *28
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6548f1b13fe64ef5b3e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6548f1b13fe64ef5b3ef6014b59fa166"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 203e97613cde45829a5\u2026", arguments: [!bytes 'shop:item', !bytes "203e97613cde45829a51c05ea4d0f4e8"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 203e97613cde45829a5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "203e97613cde45829a51c05ea4d0f4e8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798831486.9004931, length: 0.5726556777954102}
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
            plan: &53 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item fde79faf4d754bb59ff\u2026", arguments: [!bytes 'shop:item', !bytes 'fde79faf4d754bb59ffdad7db6d94a3d'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item d8ee66c03fea4c3f921\u2026", arguments: [!bytes 'shop:item', !bytes 'd8ee66c03fea4c3f9216ab64e3ea6750'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &54 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &55 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fde79faf4d754bb59ff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fde79faf4d754bb59ffdad7db6d94a3d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &57 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &58
            - *36
            - &61 [&75 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &63 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &102 [&80 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &103 [&65 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &104 [&66 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &59 [*38, {slot: B, request: POST /setnx_then_expire, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &60 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831487.5587578, length: 0.3863980770111084}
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
        serial: *39
        order_varies: false
        entries:
        - Reference:
            plan: *40
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item c2fb8dc8d974406cafd\u2026", arguments: [!bytes 'shop:item', !bytes 'c2fb8dc8d974406cafdf3dc249ab5276'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *42
            - *43
            - *44
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c2fb8dc8d974406cafd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c2fb8dc8d974406cafdf3dc249ab5276'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item c26082a125064f56966\u2026", arguments: [!bytes 'shop:item', !bytes 'c26082a125064f56966b923192429944'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *45
            - *46
            - *47
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c26082a125064f56966\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c26082a125064f56966b923192429944'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *48
            trace: *49
            reached: 0
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798831494.15241, length: 0.6683311462402344}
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
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *24, conditions: &52 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item b4dd5b3ef271476e8b8\u2026", arguments: [!bytes 'shop:item', !bytes 'b4dd5b3ef271476e8b8fd5aa6252d3ea'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b4dd5b3ef271476e8b8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b4dd5b3ef271476e8b8fd5aa6252d3ea'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 1abb5cb3490c453f815\u2026", arguments: [!bytes 'shop:item', !bytes "1abb5cb3490c453f81551d0217c1d751"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1abb5cb3490c453f815\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1abb5cb3490c453f81551d0217c1d751"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831489.9551358, length: 0.6276512145996094}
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
                  conditions: *52
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9920}], [{Expiring: 9905}]], [[{Expiring: 9902}], [{Expiring: 9893}]], [[{Expiring: 9892}], [{Expiring: 9881}]], [[{Expiring: 9872}], [Absent]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2988}]], [[{Expiring: 9881}], [{Expiring: 9872}]], [[{Expiring: 9865}], [{Expiring: 9849}]], [[{Expiring: 9837}], [Absent]]]
            has_references: false
          - trial: {plan: *53, conditions: *52, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item ccebcf47489e4a06980\u2026", arguments: [!bytes 'shop:item', !bytes 'ccebcf47489e4a069802a44ae0f257db'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item a4bee7669309414fa86\u2026", arguments: [!bytes 'shop:item', !bytes 'a4bee7669309414fa86815c0e0cf5c5d'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *54
                - *55
                - *56
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ccebcf47489e4a06980\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ccebcf47489e4a069802a44ae0f257db'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *57
                trace: *58
                reached: 1
                exchanges: *59
                endings: *60
                logs: {}
                state:
                  clock: {start: 1798831490.6420085, length: 0.3798055648803711}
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
                  conditions: *52
                  states: [[[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [{Expiring: 2994}]], [[{Expiring: 9941}], [{Expiring: 9928}]], [[{Expiring: 9917}], [{Expiring: 9912}]], [[{Expiring: 9911}], [{Expiring: 9909}]], [[{Expiring: 9898}], [Absent]]]
            has_references: false
          - trial: {plan: *53, conditions: &69 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 7a40bdde832d49e7934\u2026", arguments: [!bytes 'shop:item', !bytes "7a40bdde832d49e79340558a774fdc5d"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item cbca67c7c64e439ab24\u2026", arguments: [!bytes 'shop:item', !bytes 'cbca67c7c64e439ab24725728e07baf4'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cbca67c7c64e439ab24\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cbca67c7c64e439ab24725728e07baf4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7a40bdde832d49e7934\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7a40bdde832d49e79340558a774fdc5d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *36
                - *61
                - [&77 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&78 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&85 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&86 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&87 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *63
                - [*64, 8]
                - &88 [*65, 9]
                - &89 [*66, 10]
                reached: 1
                exchanges: &90 [*67, *68]
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831491.0524213, length: 0.43286967277526855}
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
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9936}], [{Expiring: 9929}]], [[{Expiring: 9922}], [{Expiring: 9915}]], [[{Expiring: 9912}], [{Expiring: 9907}]], [[{Expiring: 9904}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &70 {order: [A, B], pauses: [*17, *9], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 782943e75319434aaaf\u2026", arguments: [!bytes 'shop:item', !bytes "782943e75319434aaaf5ede2aca3bcd2"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 782943e75319434aaaf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "782943e75319434aaaf5ede2aca3bcd2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 2248fba9117f4298a77\u2026", arguments: [!bytes 'shop:item', !bytes "2248fba9117f4298a7700217eff8fb95"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2248fba9117f4298a77\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2248fba9117f4298a7700217eff8fb95"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *71
                - *72
                - *73
                - *74
                - [*75, 6]
                - [&94 {id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&95 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &96 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - &97 [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831491.5212808, length: 0.6321139335632324}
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
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9896}], [{Expiring: 9865}]], [[{Expiring: 9857}], [{Expiring: 9849}]], [[{Expiring: 9845}], [{Expiring: 9843}]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [{Expiring: 2998}]], [[{Expiring: 9880}], [{Expiring: 9878}]], [[{Expiring: 9876}], [{Expiring: 9876}]], [[{Expiring: 9862}], [Absent]]]
            has_references: false
          - trial: {plan: &76 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item dfc0a6d883c7424dbb6\u2026", arguments: [!bytes 'shop:item', !bytes 'dfc0a6d883c7424dbb6317c23b6357ee'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 0adf577cac5e4261ad3\u2026", arguments: [!bytes 'shop:item', !bytes "0adf577cac5e4261ad33ff4ab9401d5c"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dfc0a6d883c7424dbb6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dfc0a6d883c7424dbb6317c23b6357ee'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0adf577cac5e4261ad3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0adf577cac5e4261ad33ff4ab9401d5c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *71
                - *72
                - *73
                - [*75, 5]
                - [*77, 6]
                - [*78, 7]
                - [*65, 4]
                - &81 [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - &82 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - &83 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                reached: 1
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831492.2246435, length: 0.40372610092163086}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 3000}]], [[{Expiring: 9946}], [{Expiring: 9925}]], [[{Expiring: 9921}], [{Expiring: 9919}]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9918}], [{Expiring: 9899}]], [[{Expiring: 9880}], [{Expiring: 9877}]], [[{Expiring: 9862}], [{Expiring: 9832}]], [[{Expiring: 9801}], [{Expiring: 9798}]], [[{Expiring: 9790}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*37], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item a2500b684bd84f608bd\u2026", arguments: [!bytes 'shop:item', !bytes 'a2500b684bd84f608bd799d551f36c8e'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item b391702e61f9438f809\u2026", arguments: [!bytes 'shop:item', !bytes 'b391702e61f9438f80921ab787c026bf'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a2500b684bd84f608bd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a2500b684bd84f608bd799d551f36c8e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b391702e61f9438f809\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b391702e61f9438f80921ab787c026bf'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &99 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace: &100
                - *36
                - *71
                - *72
                - [*75, 4]
                - [*77, 5]
                - [*78, 6]
                - [*80, 3]
                - [*65, 7]
                - *81
                - *82
                - *83
                reached: 1
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831492.6843271, length: 0.5843615531921387}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9914}], [{Expiring: 9899}]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2989}]], [[{Expiring: 9920}], [{Expiring: 9892}]], [[{Expiring: 9858}], [{Expiring: 9844}]], [[{Expiring: 9804}], [{Expiring: 9798}]], [[{Expiring: 9782}], [{Expiring: 9767}]], [[{Expiring: 9751}], [{Expiring: 9749}]], [[{Expiring: 9740}], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item a6f4c5f6711a4249add\u2026", arguments: [!bytes 'shop:item', !bytes 'a6f4c5f6711a4249add458d614c9ac0e'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 1e3f92f5ef554d3abf3\u2026", arguments: [!bytes 'shop:item', !bytes "1e3f92f5ef554d3abf31d5a473a57eda"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1e3f92f5ef554d3abf3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1e3f92f5ef554d3abf31d5a473a57eda"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a6f4c5f6711a4249add\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a6f4c5f6711a4249add458d614c9ac0e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *36
                - *71
                - &92 [*75, 3]
                - &93 [*77, 4]
                - [*78, 5]
                - [*85, 6]
                - [*86, 7]
                - [*87, 8]
                - &101 [*64, 2]
                - *88
                - *89
                reached: 1
                exchanges: *90
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831493.346169, length: 0.6505451202392578}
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
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2990}]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9890}]], [[{Expiring: 9874}], [{Expiring: 9858}]], [[{Expiring: 9846}], [{Expiring: 9845}]], [[{Expiring: 9830}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &91 {order: [A, B], pauses: [*15, *10], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item f32856ee9a144980895\u2026", arguments: [!bytes 'shop:item', !bytes 'f32856ee9a144980895db4591f424a68'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 9be9904762214638a4d\u2026", arguments: [!bytes 'shop:item', !bytes "9be9904762214638a4d60c7462923011"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f32856ee9a144980895\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f32856ee9a144980895db4591f424a68'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9be9904762214638a4d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9be9904762214638a4d60c7462923011"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *71
                - *92
                - *93
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *37, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [*94, 8]
                - [*95, 5]
                - *96
                - *97
                reached: 2
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831494.9305124, length: 0.7022197246551514}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 3000}]], [[{Expiring: 9918}], [{Expiring: 9891}]], [[{Expiring: 9880}], [{Expiring: 9868}]], [[{Expiring: 9865}], [{Expiring: 9858}]], [[{Expiring: 9845}], [{Expiring: 9836}]], [[{Expiring: 9789}], [{Expiring: 9785}]], [[{Expiring: 9783}], [{Expiring: 9765}]], [[{Expiring: 9752}], [Absent]]]
            has_references: false
          - trial: {plan: &98 {order: [A, B], pauses: [*37, *62], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *98
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 5827654c9c164c47b7c\u2026", arguments: [!bytes 'shop:item', !bytes "5827654c9c164c47b7c28952e8ef4d0a"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item efd39831d4b64615ab9\u2026", arguments: [!bytes 'shop:item', !bytes 'efd39831d4b64615ab9fc98c7eafdfda'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5827654c9c164c47b7c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5827654c9c164c47b7c28952e8ef4d0a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item efd39831d4b64615ab9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'efd39831d4b64615ab9fc98c7eafdfda'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *99
                trace: *100
                reached: 1
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831495.7164795, length: 0.9387247562408447}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 9865}], [{Expiring: 9860}]], [[Absent], [Persistent]], [[Persistent], [{Expiring: 2990}]], [[{Expiring: 9909}], [{Expiring: 9885}]], [[{Expiring: 9833}], [{Expiring: 9788}]], [[{Expiring: 9745}], [{Expiring: 9739}]], [[{Expiring: 9708}], [{Expiring: 9707}]], [[{Expiring: 9695}], [{Expiring: 9695}]], [[{Expiring: 9684}], [Absent]]]
            has_references: false
          - trial: {plan: *84, conditions: &105 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item c6b0bb6790f64aff84d\u2026", arguments: [!bytes 'shop:item', !bytes 'c6b0bb6790f64aff84d78d5af1de553d'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item c39870178aa843e5a17\u2026", arguments: [!bytes 'shop:item', !bytes 'c39870178aa843e5a1780d2c42151c53'], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c6b0bb6790f64aff84d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c6b0bb6790f64aff84d78d5af1de553d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &106 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &107
                - *36
                - *71
                - *92
                - *101
                - *102
                - *103
                - *104
                reached: 1
                exchanges: *59
                endings: *60
                logs: {}
                state:
                  clock: {start: 1798831496.7681108, length: 0.29297614097595215}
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
                  conditions: *105
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 15988}], [{Expiring: 15984}]], [[{Expiring: 15969}], [{Expiring: 15957}]], [[{Expiring: 15956}], [{Expiring: 15954}]], [[{Expiring: 15951}], [{Expiring: 15949}]], [[{Expiring: 15943}], [Absent]]]
            has_references: false
          - trial: {plan: *84, conditions: &108 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 4de9ba462e8643b1ba0\u2026", arguments: [!bytes 'shop:item', !bytes "4de9ba462e8643b1ba0bf46df539f47e"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 80b521d5ac2245a1a90\u2026", arguments: [!bytes 'shop:item', !bytes "80b521d5ac2245a1a90f2a62c1695239"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4de9ba462e8643b1ba0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4de9ba462e8643b1ba0bf46df539f47e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *106
                trace: *107
                reached: 1
                exchanges: &109 [*38, {slot: B, request: POST /setnx_then_expire, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &110 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:57,414] ERROR in app: Exception on /setnx_then_expire [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 272, in setnx_then_expire\n    require(store.setnx(KEY, token))\n            ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4528, in setnx\n    return self.execute_command(\"SETNX\", name, value)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:57] \"\e[35m\e[1mPOST /setnx_then_expire HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831497.155714, length: 0.5281853675842285}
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
                  conditions: *108
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 2999}]], [[{Expiring: 15985}], [{Expiring: 15985}]], [[{Expiring: 15937}], [{Expiring: 15925}]], [[{Expiring: 15917}], [{Expiring: 15915}]], [[{Expiring: 15912}], [{Expiring: 15899}]], [[{Expiring: 15889}], [Absent]]]
            has_references: false
          - trial: {plan: *84, conditions: &111 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SETNX, text: "SETNX shop:item 3fe394bc584f4bc6ac2\u2026", arguments: [!bytes 'shop:item', !bytes "3fe394bc584f4bc6ac2d93e6184c25fd"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SETNX, text: "SETNX shop:item 5683cf0d37d24ba78af\u2026", arguments: [!bytes 'shop:item', !bytes "5683cf0d37d24ba78af3377f716809ff"], keys: [[SETNX, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3fe394bc584f4bc6ac2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3fe394bc584f4bc6ac2d93e6184c25fd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *106
                trace: *107
                reached: 1
                exchanges: *109
                endings: *110
                logs:
                  B: "[2027-01-01 19:24:58,053] ERROR in app: Exception on /setnx_then_expire [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 272, in setnx_then_expire\n    require(store.setnx(KEY, token))\n            ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4528, in setnx\n    return self.execute_command(\"SETNX\", name, value)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:58] \"\e[35m\e[1mPOST /setnx_then_expire HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831497.7750533, length: 0.577125072479248}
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
                  conditions: *111
                  states: [[[Absent], [Persistent]], [[Persistent], [{Expiring: 3000}]], [[{Expiring: 15983}], [{Expiring: 15973}]], [[{Expiring: 15902}], [{Expiring: 15888}]], [[{Expiring: 15881}], [{Expiring: 15872}]], [[{Expiring: 15867}], [{Expiring: 15864}]], [[{Expiring: 15852}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*13, [{file: shop.py, line: 272, function: setnx_then_expire, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
