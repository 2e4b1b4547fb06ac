Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  - operations: [[ship, ship], false]
    progress: &80 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &30
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2c9d522705024320883\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2c9d522705024320883061f0169fb1af", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM closings, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &3 {Sql: [[INSERT INTO closings VALUES ($1) ON CONFLICT DO NOTHING, ["'shipped'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2c9d522705024320883\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2c9d522705024320883061f0169fb1af"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0cb37638fbab4312891\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0cb37638fbab43128913319d445023d2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0cb37638fbab4312891\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0cb37638fbab43128913319d445023d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &23
        - &27 [{id: &9 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &10 {actor: A, label: 3548344852, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &48 [{id: &26 {actor: A, label: 713977781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &49 [{id: &29 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &11 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &6 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &7 {actor: B, label: 3548344852, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &50 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &8 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &24 [&76 {slot: A, request: POST /close/shipped, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /close/shipped, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &25 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831716.754931, length: 0.1278519630432129}
          changes: &14 [&132 {table: &81 {name: closings, columns: [{name: state, is_key: true, data_type: "", is_generated: false}], quoted: public.closings, is_view: false}, row: [shipped], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [15167, 18979, 23490, 28383, 32857, 33253, 33659, 34203, 34817, 35077, 35275, 36211, 36445, 37753, 38241, 38861, 39005, 39159, 39899, 40293, 41569, 43265]
          delay_queues: []
          has_unread_keys: false
      - plan: &82 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 76e7cb11bce44c39b5c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "76e7cb11bce44c39b5c06133e2a91723", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &83 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 76e7cb11bce44c39b5c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "76e7cb11bce44c39b5c06133e2a91723"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item afa0fb6bbb9e47f8923\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'afa0fb6bbb9e47f8923230d1f4cfa6de', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &86 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item afa0fb6bbb9e47f8923\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'afa0fb6bbb9e47f8923230d1f4cfa6de'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &88 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace: &89
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &38 {actor: B, label: 713977781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &41 {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [&44 {slot: B, request: POST /close/shipped, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &43 {slot: A, request: POST /close/shipped, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &45 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798831716.8900917, length: 0.10722208023071289}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6ae2963e0f95464ab39\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6ae2963e0f95464ab3905123acb8b6fd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6ae2963e0f95464ab39\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6ae2963e0f95464ab3905123acb8b6fd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9a4bb14765f04fae95b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9a4bb14765f04fae95b5bed60bfb2e33", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9a4bb14765f04fae95b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9a4bb14765f04fae95b5bed60bfb2e33"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798831712.57537, length: 0.1447436809539795}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 214215c6d4e54b79a9f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "214215c6d4e54b79a9fd1fb99337676f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 03098a3afa9e48769e1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "03098a3afa9e48769e1dd5e3fc16a489", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 214215c6d4e54b79a9f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "214215c6d4e54b79a9fd1fb99337676f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &74
            - *27
            - *28
            - &61 [&33 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &64 [&34 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &35 [&55 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &36 [&42 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *24
            endings: *25
            logs: {}
            state:
              clock: {start: 1798831717.019802, length: 0.0771327018737793}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: [[ship, ship], false]
      baseline:
        serial: *30
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: &94 {plan: *16, conditions: &31 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 61cdbd471e50497f81e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "61cdbd471e50497f81ef34f528f9fe5c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 61cdbd471e50497f81e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "61cdbd471e50497f81ef34f528f9fe5c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ec97668caecf4dd586a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ec97668caecf4dd586a88271f9c04019', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec97668caecf4dd586a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec97668caecf4dd586a88271f9c04019'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831726.4152734, length: 0.30867600440979004}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9933}], [{Expiring: 9921}]], [[{Expiring: 9909}], [{Expiring: 9903}]], [[{Expiring: 9902}], [{Expiring: 9888}]], [[{Expiring: 9867}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9938}], [{Expiring: 9933}]], [[{Expiring: 9931}], [{Expiring: 9929}]], [[{Expiring: 9913}], [Absent]]]
            has_references: false
          - trial: &96 {plan: &32 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *31, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 38fc54a2952e446e994\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "38fc54a2952e446e99423a73580d60a9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4a110ac0841a466a804\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a110ac0841a466a80498b79c88396a0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 38fc54a2952e446e994\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "38fc54a2952e446e99423a73580d60a9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &97 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &98
                - *27
                - &37 [*33, 2]
                - &40 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*34, 3]
                - *35
                - *36
                reached: 1
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831726.7517521, length: 0.25871992111206055}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9954}], [{Expiring: 9953}]], [[{Expiring: 9942}], [{Expiring: 9913}]], [[{Expiring: 9908}], [{Expiring: 9895}]], [[{Expiring: 9881}], [{Expiring: 9874}]], [[{Expiring: 9854}], [Absent]]]
            has_references: false
          - trial: &99 {plan: *32, conditions: &46 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9a9ef17616da4d47a8c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9a9ef17616da4d47a8c626466e88f247", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &100 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 897ed42607744b47818\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "897ed42607744b47818987146b7f01e8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &52 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &59 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 897ed42607744b47818\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "897ed42607744b47818987146b7f01e8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &60 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9a9ef17616da4d47a8c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9a9ef17616da4d47a8c626466e88f247"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &101 [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: &102
                - *27
                - *37
                - [&53 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&54 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&62 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&63 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *40
                - [&65 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - [*42, 8]
                reached: 1
                exchanges: &66 [*43, *44]
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798831727.0765448, length: 0.571242094039917}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2995}]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9900}], [{Expiring: 9880}]], [[{Expiring: 9874}], [{Expiring: 9849}]], [[{Expiring: 9826}], [{Expiring: 9810}]], [[{Expiring: 9788}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &106 {plan: &47 {order: [A, B], pauses: [*11, *7], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e73726d8c41d4af18c2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e73726d8c41d4af18c297be78f36d51a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e73726d8c41d4af18c2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e73726d8c41d4af18c297be78f36d51a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bc659f3fba9e4f9393e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bc659f3fba9e4f9393e790486c4265ff', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bc659f3fba9e4f9393e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bc659f3fba9e4f9393e790486c4265ff'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &107 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: &108
                - *27
                - *28
                - *48
                - *49
                - [*33, 5]
                - [&70 {id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [&71 {id: *50, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&72 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831727.7377434, length: 0.38442420959472656}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9881}], [{Expiring: 9870}]], [[{Expiring: 9862}], [{Expiring: 9851}]], [[{Expiring: 9831}], [{Expiring: 9829}]], [[Absent], [{Expiring: 2986}]], [[{Expiring: 9917}], [{Expiring: 9914}]], [[{Expiring: 9896}], [{Expiring: 9894}]], &105 [[{Expiring: 9890}], [{Expiring: 9886}]], [[{Expiring: 9879}], [Absent]]]
            has_references: false
          - trial: &109 {plan: &51 {order: [A, B], pauses: [*29], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d99ae03d8a024eb2909\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd99ae03d8a024eb290990e081f701754', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 13fa58164a9b4b239e3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "13fa58164a9b4b239e3611bb5739d7ce", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - &68 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &57 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d99ae03d8a024eb2909\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd99ae03d8a024eb290990e081f701754'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 13fa58164a9b4b239e3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "13fa58164a9b4b239e3611bb5739d7ce"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &110 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &111
                - *27
                - *28
                - *48
                - &126 [*33, 4]
                - &127 [*53, 5]
                - &128 [*54, 6]
                - &129 [*55, 3]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *50, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831730.3003373, length: 0.5032925605773926}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2986}]], [[{Expiring: 9927}], [{Expiring: 9923}]], [[{Expiring: 9903}], [{Expiring: 9880}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9866}], [{Expiring: 9863}]], [[{Expiring: 9858}], [{Expiring: 9852}]], [[{Expiring: 9833}], [{Expiring: 9807}]], [[{Expiring: 9797}], [{Expiring: 9791}]], [[{Expiring: 9748}], [{Expiring: 9731}]], [[{Expiring: 9719}], [Absent]]]
            has_references: false
          - trial: &112 {plan: *56, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c2a5b35baf40445ca9b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c2a5b35baf40445ca9be38081d1bad26', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5f33ae0ecfdc422e88a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5f33ae0ecfdc422e88a4c99226da149d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *58
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5f33ae0ecfdc422e88a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5f33ae0ecfdc422e88a4c99226da149d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c2a5b35baf40445ca9b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c2a5b35baf40445ca9be38081d1bad26'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &114 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &115
                - *27
                - *28
                - *61
                - &69 [*53, 4]
                - [*54, 5]
                - [*62, 6]
                - [*63, 7]
                - *64
                - [*65, 8]
                - &130 [*42, 9]
                reached: 1
                exchanges: *66
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798831730.8756711, length: 0.6173169612884521}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9853}], [{Expiring: 9843}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9836}], [{Expiring: 9816}]], [[{Expiring: 9795}], [{Expiring: 9783}]], &95 [[{Expiring: 9777}], [{Expiring: 9770}]], [[{Expiring: 9753}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &117 {plan: &67 {order: [A, B], pauses: [*26, *38], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 91ae6babbf2d41bb9dd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "91ae6babbf2d41bb9dd2af3771eda49b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4df9ae1427a04beca3f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4df9ae1427a04beca3fb2dddf324dd50", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *68
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 91ae6babbf2d41bb9dd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "91ae6babbf2d41bb9dd2af3771eda49b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4df9ae1427a04beca3f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4df9ae1427a04beca3fb2dddf324dd50"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &119 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &120
                - *27
                - *28
                - *61
                - *69
                - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [*70, 7]
                - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*71, 8]
                - [*72, 9]
                reached: 2
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831731.5563743, length: 0.4066789150238037}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9903}], [{Expiring: 9891}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9895}], [{Expiring: 9877}]], [[{Expiring: 9856}], [{Expiring: 9832}]], [[{Expiring: 9829}], [{Expiring: 9809}]], [[{Expiring: 9799}], [{Expiring: 9796}]], [[{Expiring: 9783}], [{Expiring: 9781}]], [[{Expiring: 9776}], [{Expiring: 9774}]], [[{Expiring: 9760}], [Absent]]]
            has_references: false
          - trial: {plan: *56, conditions: &75 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d19530d6d3c044ff948\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd19530d6d3c044ff948b91ac0b90b407', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1211fe8239ea4e1fa8e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1211fe8239ea4e1fa8ed2fe5e3b54dbe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d19530d6d3c044ff948\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd19530d6d3c044ff948b91ac0b90b407'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *73
                trace: *74
                reached: 1
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831735.9860487, length: 0.27617359161376953}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *75
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9873}], [{Expiring: 9868}]], [[{Expiring: 15985}], [{Expiring: 15981}]], [[{Expiring: 15955}], [{Expiring: 15948}]], [[{Expiring: 15935}], [{Expiring: 15934}]], [[{Expiring: 15920}], [Absent]]]
            has_references: false
          - trial: {plan: *56, conditions: &77 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dba5aea3059944b2abe\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dba5aea3059944b2abe062c76221ae1f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 01b30d79a8034313a36\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "01b30d79a8034313a36efa2a9de0e491", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dba5aea3059944b2abe\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dba5aea3059944b2abe062c76221ae1f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *73
                trace: *74
                reached: 1
                exchanges: &78 [*76, {slot: B, request: POST /close/shipped, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: *25
                logs:
                  B: "[2027-01-01 19:28:56,602] ERROR in app: Exception on /close/shipped [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 405, in close\n    with lease(), connect() as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:28:56] \"\e[35m\e[1mPOST /close/shipped HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831736.34937, length: 0.6073205471038818}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *77
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9865}], [{Expiring: 9845}]], [[{Expiring: 15977}], [{Expiring: 15975}]], [[{Expiring: 15877}], [{Expiring: 15868}]], [[{Expiring: 15865}], [{Expiring: 15856}]], [[{Expiring: 15831}], [Absent]]]
            has_references: false
          - trial: {plan: *56, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fcbd7fca11c148a7928\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fcbd7fca11c148a7928f573d2b2052bc', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ae143fe6e2524986b51\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae143fe6e2524986b51288db8d07d829', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fcbd7fca11c148a7928\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fcbd7fca11c148a7928f573d2b2052bc'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *73
                trace: *74
                reached: 1
                exchanges: *78
                endings: *25
                logs:
                  B: "[2027-01-01 19:28:57,104] ERROR in app: Exception on /close/shipped [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 405, in close\n    with lease(), connect() as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/two/../shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:28:57] \"\e[35m\e[1mPOST /close/shipped HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831737.0019915, length: 0.3279085159301758}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9953}], [{Expiring: 9947}]], [[{Expiring: 15984}], [{Expiring: 15982}]], [[{Expiring: 15948}], [{Expiring: 15944}]], [[{Expiring: 15940}], [{Expiring: 15939}]], [[{Expiring: 15933}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*9, [{file: "/locklab/tests/fixtures/apps/locks/shop.py", line: 76, function: acquire, is_package: true}, {file: "/locklab/tests/fixtures/apps/locks/shop.py", line: 86, function: lease, is_package: true}, {file: "/locklab/tests/fixtures/apps/locks/shop.py", line: 405, function: close, is_package: true}]]]
            naming_table: []
        failure: null
  - operations: [[cancel, cancel], false]
    progress: *80
    background_tables: []
    evidence:
      serial: &93
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 002c63cb830844bfa98\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "002c63cb830844bfa988e239d983d16c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - &91 {slot: A, statement: &84 {Sql: [[INSERT INTO closings VALUES ($1) ON CONFLICT DO NOTHING, ["'cancelled'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 002c63cb830844bfa98\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "002c63cb830844bfa988e239d983d16c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 83a2003f8cde4834a59\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "83a2003f8cde4834a5942ccd27380f3f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 83a2003f8cde4834a59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "83a2003f8cde4834a5942ccd27380f3f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: &92 [{slot: A, request: POST /close/cancelled, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &121 {slot: B, request: POST /close/cancelled, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798831721.2920191, length: 0.2599172592163086}
          changes: &90 [&131 {table: *81, row: [cancelled], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *82
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ece8fbce4fbb47c4b44\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ece8fbce4fbb47c4b44ee9ab09e4124b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *83
        - &122 {slot: B, statement: *84, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *85
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ece8fbce4fbb47c4b44\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ece8fbce4fbb47c4b44ee9ab09e4124b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c23b2758157a43bfbf7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c23b2758157a43bfbf7d2918eebbebb9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *86
        - *87
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c23b2758157a43bfbf7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c23b2758157a43bfbf7d2918eebbebb9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *88
        trace: *89
        reached: 0
        exchanges: [&104 {slot: B, request: POST /close/cancelled, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &103 {slot: A, request: POST /close/cancelled, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: *45
        logs: {}
        state:
          clock: {start: 1798831721.5959468, length: 0.301807165145874}
          changes: *90
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e18834f6ac014a1d8b9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e18834f6ac014a1d8b9ec24d1efea4f0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *91
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e18834f6ac014a1d8b9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e18834f6ac014a1d8b9ec24d1efea4f0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 293a719b0f3d430cbaa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "293a719b0f3d430cbaa519393048ebe1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 293a719b0f3d430cbaa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "293a719b0f3d430cbaa519393048ebe1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: *92
        endings: *25
        logs: {}
        state:
          clock: {start: 1798831717.1902795, length: 0.0687551498413086}
          changes: *90
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *56
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c8c2917df6cd44478cc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c8c2917df6cd44478ccb96f60fefd0e8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *91
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4bdeaf31d08449819d7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4bdeaf31d08449819d748fad45e104b9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c8c2917df6cd44478cc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c8c2917df6cd44478ccb96f60fefd0e8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *73
            trace: *74
            reached: 1
            exchanges: *92
            endings: *25
            logs: {}
            state:
              clock: {start: 1798831721.9333415, length: 0.1888751983642578}
              changes: *90
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: [[cancel, cancel], false]
      baseline:
        serial: *93
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: *94
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bb9aedcbc83246ec816\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bb9aedcbc83246ec8161a20061b28b0c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *91
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bb9aedcbc83246ec816\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bb9aedcbc83246ec8161a20061b28b0c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6666b36a74114be5b68\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6666b36a74114be5b687cc2eb33a6193", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6666b36a74114be5b68\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6666b36a74114be5b687cc2eb33a6193"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *92
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831728.164726, length: 0.466533899307251}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9828}], [{Expiring: 9826}]], [[{Expiring: 9818}], [{Expiring: 9802}]], *95, [[{Expiring: 9751}], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9914}], [{Expiring: 9909}]], [[{Expiring: 9891}], [{Expiring: 9882}]], [[{Expiring: 9872}], [Absent]]]
            has_references: false
          - trial: *96
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7c19b18e5e9146e1a3a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7c19b18e5e9146e1a3a590353a21f0ed", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1d91fe61b8a94d79a5a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d91fe61b8a94d79a5a81e313603d2f4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *91
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7c19b18e5e9146e1a3a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7c19b18e5e9146e1a3a590353a21f0ed"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *97
                trace: *98
                reached: 1
                exchanges: *92
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831728.6735663, length: 0.32585620880126953}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9860}], [{Expiring: 9859}]], [[{Expiring: 9836}], [{Expiring: 9828}]], [[{Expiring: 9818}], [{Expiring: 9811}]], [[{Expiring: 9796}], [{Expiring: 9780}]], [[{Expiring: 9757}], [Absent]]]
            has_references: false
          - trial: *99
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2768e443ec974074bde\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2768e443ec974074bde72999656288d1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 79344618b2b44265b59\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "79344618b2b44265b59dc5d3ce173ebf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - &113 {slot: B, statement: *84, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 79344618b2b44265b59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "79344618b2b44265b59dc5d3ce173ebf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2768e443ec974074bde\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2768e443ec974074bde72999656288d1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *101
                trace: *102
                reached: 1
                exchanges: &116 [*103, *104]
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798831729.054496, length: 0.5047099590301514}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2997}]], [[Absent], [{Expiring: 2977}]], [[{Expiring: 9937}], [{Expiring: 9928}]], [[{Expiring: 9913}], [{Expiring: 9900}]], *105, [[{Expiring: 9875}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *106
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 97d561babcd64050907\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "97d561babcd640509079159d9e1df73f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *91
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 97d561babcd64050907\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "97d561babcd640509079159d9e1df73f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a7a8593f37b440cbb21\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a7a8593f37b440cbb21338a5a7cd0d68', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a7a8593f37b440cbb21\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a7a8593f37b440cbb21338a5a7cd0d68'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *107
                trace: *108
                reached: 2
                exchanges: *92
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831729.6518254, length: 0.6064262390136719}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2975}]], [[{Expiring: 9876}], [{Expiring: 9865}]], [[{Expiring: 9860}], [{Expiring: 9814}]], [[{Expiring: 9799}], [{Expiring: 9777}]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9871}], [{Expiring: 9862}]], [[{Expiring: 9838}], [{Expiring: 9829}]], [[{Expiring: 9817}], [{Expiring: 9801}]], [[{Expiring: 9777}], [Absent]]]
            has_references: false
          - trial: *109
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bdf18ed320ec4bc5872\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bdf18ed320ec4bc58726d521f6e31a18', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *91
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4c1415dc18af457bb53\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4c1415dc18af457bb53e9ebc201301b6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - &118 {slot: B, statement: *84, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *57, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bdf18ed320ec4bc5872\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bdf18ed320ec4bc58726d521f6e31a18'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4c1415dc18af457bb53\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4c1415dc18af457bb53e9ebc201301b6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: *92
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831732.0628073, length: 0.4982924461364746}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2984}]], [[{Expiring: 9883}], [{Expiring: 9882}]], [[{Expiring: 9881}], [{Expiring: 9867}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9887}], [{Expiring: 9868}]], [[{Expiring: 9864}], [{Expiring: 9854}]], [[{Expiring: 9831}], [{Expiring: 9821}]], [[{Expiring: 9810}], [{Expiring: 9787}]], [[{Expiring: 9763}], [{Expiring: 9754}]], [[{Expiring: 9751}], [Absent]]]
            has_references: false
          - trial: *112
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6873fdce82224096a16\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6873fdce82224096a164ac618042354b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: A, statement: *84, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fe5fefccdd3740729a0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fe5fefccdd3740729a02ca674cedc848', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *113
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fe5fefccdd3740729a0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fe5fefccdd3740729a02ca674cedc848'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6873fdce82224096a16\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6873fdce82224096a164ac618042354b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *114
                trace: *115
                reached: 1
                exchanges: *116
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798831732.6232443, length: 0.4858689308166504}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9916}], [{Expiring: 9901}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9889}], [{Expiring: 9877}]], [[{Expiring: 9874}], [{Expiring: 9866}]], [[{Expiring: 9848}], [{Expiring: 9841}]], [[{Expiring: 9831}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *117
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 785796ffe21641a2a72\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "785796ffe21641a2a72b768ec2407afd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *91
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 856eb410c20d44cabbd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "856eb410c20d44cabbdc7e1e8b12e10a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *118
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 785796ffe21641a2a72\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "785796ffe21641a2a72b768ec2407afd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 856eb410c20d44cabbd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "856eb410c20d44cabbdc7e1e8b12e10a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *119
                trace: *120
                reached: 2
                exchanges: *92
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831733.1701956, length: 0.4711616039276123}
                  changes: *90
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9916}], [{Expiring: 9904}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9899}], [{Expiring: 9887}]], [[{Expiring: 9869}], [{Expiring: 9863}]], [[{Expiring: 9840}], [{Expiring: 9830}]], [[{Expiring: 9820}], [{Expiring: 9817}]], [[{Expiring: 9786}], [{Expiring: 9783}]], [[{Expiring: 9759}], [{Expiring: 9735}]], [[{Expiring: 9725}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: [[ship, cancel], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &124
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6aff8c46219643f7904\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6aff8c46219643f79047ff74244b721e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6aff8c46219643f7904\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6aff8c46219643f79047ff74244b721e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a98e4ee8142d4c5cb32\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a98e4ee8142d4c5cb32e6d8e566fc313', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a98e4ee8142d4c5cb32\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a98e4ee8142d4c5cb32e6d8e566fc313'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: &123 [*76, *121]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798831722.3172255, length: 0.21758174896240234}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *82
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b84c6c4ac9da437fae2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b84c6c4ac9da437fae23c54d35082ced', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *83
        - *122
        - *85
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b84c6c4ac9da437fae2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b84c6c4ac9da437fae23c54d35082ced'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e6460661e8a84e54940\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e6460661e8a84e54940d70a106d55bc2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *86
        - *87
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e6460661e8a84e54940\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e6460661e8a84e54940d70a106d55bc2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *88
        trace: *89
        reached: 0
        exchanges: [*104, *43]
        endings: *45
        logs: {}
        state:
          clock: {start: 1798831722.6060283, length: 0.32711195945739746}
          changes: *90
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &125
        Reference:
          plan: *16
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cd7c86c35ad74af9b9d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cd7c86c35ad74af9b9d8312e14eebff1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          - *19
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cd7c86c35ad74af9b9d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cd7c86c35ad74af9b9d8312e14eebff1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 06b26dcf9281417d993\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "06b26dcf9281417d993ed4205de29d50", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 06b26dcf9281417d993\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "06b26dcf9281417d993ed4205de29d50"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: *123
          endings: *25
          logs: {}
          state:
            clock: {start: 1798831723.3186877, length: 0.23676729202270508}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *56
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a450e6370f0e4e08924\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a450e6370f0e4e08924765f0d4a8f088', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5ab05061e09b4ca9940\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5ab05061e09b4ca99406e53e72d38c10", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a450e6370f0e4e08924\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a450e6370f0e4e08924765f0d4a8f088'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *73
            trace: *74
            reached: 1
            exchanges: *123
            endings: *25
            logs: {}
            state:
              clock: {start: 1798831723.034135, length: 0.2358109951019287}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: [[ship, cancel], false]
      baseline:
        serial: *124
        order_varies: false
        entries:
        - *125
        - Reference:
            plan: *16
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e934f431e34a49dd864\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e934f431e34a49dd864e1326f3b4c102', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e934f431e34a49dd864\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e934f431e34a49dd864e1326f3b4c102'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 710690b5611f42a6b86\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "710690b5611f42a6b861ff6460479f4f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *21
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 710690b5611f42a6b86\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "710690b5611f42a6b861ff6460479f4f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *22
            trace: *23
            reached: 0
            exchanges: *123
            endings: *25
            logs: {}
            state:
              clock: {start: 1798831734.7440288, length: 0.2886619567871094}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: true
          runs:
          - trial: *94
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3072b8918dac4923860\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3072b8918dac4923860d0f84fb05b090", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3072b8918dac4923860\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3072b8918dac4923860d0f84fb05b090"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9d1c0f4913474d81858\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9d1c0f4913474d81858fc6c8703444ce", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9d1c0f4913474d81858\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9d1c0f4913474d81858fc6c8703444ce"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *123
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831733.7648773, length: 0.46872735023498535}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9892}], [{Expiring: 9876}]], [[{Expiring: 9860}], [{Expiring: 9836}]], [[{Expiring: 9824}], [{Expiring: 9800}]], [[{Expiring: 9795}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9915}], [{Expiring: 9909}]], [[{Expiring: 9903}], [{Expiring: 9868}]], [[{Expiring: 9839}], [Absent]]]
            has_references: false
          - trial: *109
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c08517f5024441558c3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c08517f5024441558c36688f4bb09a8a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 580356e70649481ba48\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "580356e70649481ba485894aaa34086a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *113
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 580356e70649481ba48\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "580356e70649481ba485894aaa34086a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c08517f5024441558c3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c08517f5024441558c36688f4bb09a8a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &133 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace: &134
                - *27
                - *28
                - *48
                - *126
                - *127
                - *128
                - [*62, 7]
                - [*63, 8]
                - *129
                - *130
                reached: 1
                exchanges: &135 [*76, *104]
                endings: &136 {A: *13, B: *13}
                logs: {}
                state:
                  clock: {start: 1798831734.287574, length: 0.4189488887786865}
                  changes: &137 [*131, *132]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9864}], [{Expiring: 9848}]], [[{Expiring: 9839}], [{Expiring: 9828}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9914}], [{Expiring: 9912}]], [[{Expiring: 9911}], [{Expiring: 9904}]], [[{Expiring: 9898}], [{Expiring: 9887}]], [[{Expiring: 9874}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *51, conditions: *31, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 20fbb93d8ffe42e486d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "20fbb93d8ffe42e486d4c340349888a3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6b0feb447faf4c2d999\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6b0feb447faf4c2d9991180eceef02df", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 20fbb93d8ffe42e486d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "20fbb93d8ffe42e486d4c340349888a3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
                trace:
                - *27
                - *28
                - *48
                - *126
                - *129
                - *36
                reached: 1
                exchanges: *123
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798831735.0918794, length: 0.25173258781433105}
                  changes: *14
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9915}], [{Expiring: 9910}]], [[{Expiring: 9896}], [{Expiring: 9887}]], [[{Expiring: 9870}], [{Expiring: 9861}]], [[{Expiring: 9835}], [{Expiring: 9828}]], [[{Expiring: 9815}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: *46, is_replay: true}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f8130ffc9dd5403a83a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f8130ffc9dd5403a83a7fd8d955c2f61', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6917a77aa54f4339bee\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6917a77aa54f4339bee8a4f553ad8163", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *52
                - *113
                - *59
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6917a77aa54f4339bee\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6917a77aa54f4339bee8a4f553ad8163"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f8130ffc9dd5403a83a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f8130ffc9dd5403a83a7fd8d955c2f61'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *133
                trace: *134
                reached: 1
                exchanges: *135
                endings: *136
                logs: {}
                state:
                  clock: {start: 1798831735.409494, length: 0.41962623596191406}
                  changes: *137
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9864}], [{Expiring: 9857}]], [[{Expiring: 9848}], [{Expiring: 9843}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9909}], [{Expiring: 9900}]], [[{Expiring: 9897}], [{Expiring: 9890}]], [[{Expiring: 9888}], [{Expiring: 9887}]], [[{Expiring: 9879}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
        sources:
          "1":
            was_tried: true
            traces: [[*10, [{file: "/locklab/tests/fixtures/apps/locks/shop.py", line: 406, function: close, is_package: true}]], [*26, [{file: "/locklab/tests/fixtures/apps/locks/shop.py", line: 408, function: close, is_package: true}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
