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
      serial: &38
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c36f32ace3d543dcb62\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c36f32ace3d543dcb626316b4e8e5b8e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &1 {Sql: [[SELECT pg_advisory_xact_lock(1), []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c36f32ace3d543dcb62\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c36f32ace3d543dcb626316b4e8e5b8e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 038fda0a0d5b46b7887\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "038fda0a0d5b46b7887b3ce3acb75104", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 038fda0a0d5b46b7887\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "038fda0a0d5b46b7887b3ce3acb75104"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &30
        - &34 [{id: &12 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: &13 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &36 [{id: &14 {actor: A, label: 4183680169, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &58 [{id: &33 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &59 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &7 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &8 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &9 {actor: B, label: 4183680169, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &11 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &31 [&37 {slot: A, request: POST /missing_row_advisory, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /missing_row_advisory, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &32 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831681.9748008, length: 0.6941061019897461}
          changes: [{table: &19 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13173, 14377, 18476, 19964, 32835, 32973, 33317, 34627, 35759, 35779, 36401, 36805, 38291, 39699, 41167, 41723, 42371, 42477, 43195, 44293, 44533, 46813]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 622d4d8cdf144a30aef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "622d4d8cdf144a30aef6411b89a1529e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 622d4d8cdf144a30aef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "622d4d8cdf144a30aef6411b89a1529e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item df0d9c3cfaca4df5bc4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'df0d9c3cfaca4df5bc40d40d24f7c717', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item df0d9c3cfaca4df5bc4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'df0d9c3cfaca4df5bc40d40d24f7c717'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace:
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &48 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: [&54 {slot: B, request: POST /missing_row_advisory, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &53 {slot: A, request: POST /missing_row_advisory, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &55 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798831682.7188466, length: 0.5954525470733643}
          changes: [{table: *19, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7ccec8e6b0dd4b1abcc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7ccec8e6b0dd4b1abcc9fcfec3f6941f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - *25
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7ccec8e6b0dd4b1abcc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7ccec8e6b0dd4b1abcc9fcfec3f6941f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item db5c1fcb17c6400c9e1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'db5c1fcb17c6400c9e1eec019237a526', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item db5c1fcb17c6400c9e1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'db5c1fcb17c6400c9e1eec019237a526'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798831683.3544805, length: 0.6755096912384033}
          changes: [{table: *19, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &62 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e4acb4ebcc624192a46\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e4acb4ebcc624192a4657bba96dfedda', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0e7867ca242d437c8d3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0e7867ca242d437c8d31d874b39bee13", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e4acb4ebcc624192a46\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e4acb4ebcc624192a4657bba96dfedda'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &72 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &73
            - *34
            - *35
            - *36
            - &63 [&41 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &64 [&42 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &43 [&51 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &44 [&52 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &45 [*37, {slot: B, request: POST /missing_row_advisory, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &46 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831684.1461818, length: 0.39435386657714844}
              changes: [{table: *19, row: ["5", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
        serial: *38
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *21, conditions: &39 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 144341eda4fb4bcaaeb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "144341eda4fb4bcaaeb5d7b71855766f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 144341eda4fb4bcaaeb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "144341eda4fb4bcaaeb5d7b71855766f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4b5649f3ff1643f496e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4b5649f3ff1643f496e2bcafadb6e7ea", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4b5649f3ff1643f496e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4b5649f3ff1643f496e2bcafadb6e7ea"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *29
                trace: *30
                reached: 0
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831686.5245662, length: 0.6864252090454102}
                  changes: [{table: *19, row: ["10", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *39
                  states: [[[Absent], [{Expiring: 2981}]], [[{Expiring: 9877}], [{Expiring: 9864}]], [[{Expiring: 9859}], [{Expiring: 9848}]], [[{Expiring: 9844}], [{Expiring: 9824}]], [[{Expiring: 9822}], [{Expiring: 9816}]], [[{Expiring: 9788}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9894}], [{Expiring: 9891}]], [[{Expiring: 9890}], [{Expiring: 9888}]], [[{Expiring: 9868}], [{Expiring: 9863}]], [[{Expiring: 9852}], [Absent]]]
            has_references: false
          - trial: {plan: &40 {order: [A, B], pauses: [*13], swaps_workers: false}, conditions: *39, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ede713e577134ecf914\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ede713e577134ecf91402e315b5378c7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3f0d6eb878ed4886bee\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3f0d6eb878ed4886beeb33076a5a1050", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ede713e577134ecf914\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ede713e577134ecf91402e315b5378c7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *34
                - &47 [*41, 2]
                - &49 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&50 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [*42, 4]
                - *43
                - *44
                reached: 1
                exchanges: *45
                endings: *46
                logs: {}
                state:
                  clock: {start: 1798831687.2605999, length: 0.2570183277130127}
                  changes: [{table: *19, row: ["11", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *39
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9911}], [{Expiring: 9910}]], [[{Expiring: 9899}], [{Expiring: 9898}]], [[{Expiring: 9897}], [{Expiring: 9896}]], [[{Expiring: 9891}], [{Expiring: 9884}]], [[{Expiring: 9883}], [{Expiring: 9882}]], [[{Expiring: 9866}], [Absent]]]
            has_references: false
          - trial: {plan: *40, conditions: &56 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8d83e563bd5440279fc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8d83e563bd5440279fc425ced4f640ee", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c3055a2c4dcc411ebb5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c3055a2c4dcc411ebb5e3a95ac24890e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c3055a2c4dcc411ebb5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c3055a2c4dcc411ebb5e3a95ac24890e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8d83e563bd5440279fc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8d83e563bd5440279fc425ced4f640ee"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *34
                - *47
                - [&61 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *49
                - [*50, 8]
                - [*51, 9]
                - [*52, 10]
                reached: 1
                exchanges: [*53, *54]
                endings: *55
                logs: {}
                state:
                  clock: {start: 1798831687.5671859, length: 0.6325831413269043}
                  changes: [{table: *19, row: ["12", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9852}], [{Expiring: 9845}]], [[{Expiring: 9841}], [{Expiring: 9838}]], [[{Expiring: 9829}], [{Expiring: 9819}]], [[{Expiring: 9803}], [{Expiring: 9800}]], [[{Expiring: 9795}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &57 {order: [A, B], pauses: [*16, *8], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4cb80a7c62b341bdadd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4cb80a7c62b341bdadd1ecc07975f765", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4cb80a7c62b341bdadd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4cb80a7c62b341bdadd1ecc07975f765"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5068721074e247d8a7e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5068721074e247d8a7efb45c8a2aae67", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5068721074e247d8a7e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5068721074e247d8a7efb45c8a2aae67"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *58
                - *59
                - [*41, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831688.2580993, length: 0.5938553810119629}
                  changes: [{table: *19, row: ["13", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9874}], [{Expiring: 9871}]], [[{Expiring: 9869}], [{Expiring: 9863}]], [[{Expiring: 9860}], [{Expiring: 9837}]], [[{Expiring: 9833}], [{Expiring: 9803}]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9917}], [{Expiring: 9900}]], [[{Expiring: 9878}], [{Expiring: 9870}]], [[{Expiring: 9864}], [{Expiring: 9858}]], [[{Expiring: 9847}], [{Expiring: 9822}]], [[{Expiring: 9810}], [Absent]]]
            has_references: false
          - trial: {plan: &60 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 29489d5543c64120921\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "29489d5543c64120921ce14120d0b36e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b66e7c9fb08949afadd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b66e7c9fb08949afadd8de8360db354d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 29489d5543c64120921\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "29489d5543c64120921ce14120d0b36e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b66e7c9fb08949afadd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b66e7c9fb08949afadd8de8360db354d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *34
                - *35
                - *36
                - *58
                - [*41, 5]
                - [*61, 6]
                - [*51, 4]
                - &65 [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - &66 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &67 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - &68 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831688.9163191, length: 0.6086204051971436}
                  changes: [{table: *19, row: ["14", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9888}], [{Expiring: 9885}]], [[{Expiring: 9884}], [{Expiring: 9858}]], [[{Expiring: 9844}], [{Expiring: 9839}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9897}], [{Expiring: 9885}]], [[{Expiring: 9870}], [{Expiring: 9864}]], [[{Expiring: 9847}], [{Expiring: 9815}]], [[{Expiring: 9779}], [{Expiring: 9771}]], [[{Expiring: 9763}], [{Expiring: 9758}]], [[{Expiring: 9751}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9044f66d27b94328b80\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9044f66d27b94328b8042dd970afc8ed", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7b4f3079a28f43f5a10\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7b4f3079a28f43f5a10f7fc13d6e3118", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9044f66d27b94328b80\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9044f66d27b94328b8042dd970afc8ed"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7b4f3079a28f43f5a10\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7b4f3079a28f43f5a10f7fc13d6e3118"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &70 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace: &71
                - *34
                - *35
                - *36
                - *63
                - [*61, 5]
                - *64
                - [*51, 6]
                - *65
                - *66
                - *67
                - *68
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831689.6317868, length: 0.655381441116333}
                  changes: [{table: *19, row: ["15", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9959}], [{Expiring: 9951}]], [[{Expiring: 9947}], [{Expiring: 9937}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9936}], [{Expiring: 9925}]], [[{Expiring: 9908}], [{Expiring: 9876}]], [[{Expiring: 9838}], [{Expiring: 9827}]], [[{Expiring: 9812}], [{Expiring: 9771}]], [[{Expiring: 9709}], [{Expiring: 9689}]], [[{Expiring: 9676}], [{Expiring: 9666}]], [[{Expiring: 9650}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*33, *48], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e3574aca63324541807\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e3574aca63324541807e89b82bd84446', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a2397fd067874b518bb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a2397fd067874b518bb0ccdff9bb2ada', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e3574aca63324541807\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e3574aca63324541807e89b82bd84446'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a2397fd067874b518bb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a2397fd067874b518bb0ccdff9bb2ada'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: *31
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831690.3773289, length: 0.7130944728851318}
                  changes: [{table: *19, row: ["16", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2978}]], [[{Expiring: 9918}], [{Expiring: 9914}]], [[{Expiring: 9912}], [{Expiring: 9909}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9908}], [{Expiring: 9896}]], [[{Expiring: 9870}], [{Expiring: 9841}]], [[{Expiring: 9820}], [{Expiring: 9804}]], [[{Expiring: 9792}], [{Expiring: 9761}]], [[{Expiring: 9728}], [{Expiring: 9716}]], [[{Expiring: 9701}], [{Expiring: 9698}]], [[{Expiring: 9683}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &74 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7cec2235a0954314897\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7cec2235a095431489746c22be45fc2a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d455546d46c8481a91a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd455546d46c8481a91aea2c8c0b53c0b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7cec2235a0954314897\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7cec2235a095431489746c22be45fc2a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *72
                trace: *73
                reached: 1
                exchanges: *45
                endings: *46
                logs: {}
                state:
                  clock: {start: 1798831691.2838416, length: 0.5151541233062744}
                  changes: [{table: *19, row: ["17", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9910}], [{Expiring: 9891}]], [[{Expiring: 9883}], [{Expiring: 9878}]], [[{Expiring: 15981}], [{Expiring: 15977}]], [[{Expiring: 15913}], [{Expiring: 15890}]], [[{Expiring: 15874}], [{Expiring: 15873}]], [[{Expiring: 15854}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &75 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c0873aa485a14a91874\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c0873aa485a14a91874938e718fcaed4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 36e910268adb4eb6bdc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "36e910268adb4eb6bdc87cec59f57474", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c0873aa485a14a91874\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c0873aa485a14a91874938e718fcaed4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *72
                trace: *73
                reached: 1
                exchanges: &76
                - *37
                - slot: B
                  request: POST /missing_row_advisory
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &77 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:28:12,209] ERROR in app: Exception on /missing_row_advisory [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:28:12] \"\e[35m\e[1mPOST /missing_row_advisory HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831691.8786888, length: 0.6813149452209473}
                  changes: [{table: *19, row: ["18", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *75
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9880}], [{Expiring: 9876}]], [[{Expiring: 9870}], [{Expiring: 9860}]], [[{Expiring: 15987}], [{Expiring: 15983}]], [[{Expiring: 15923}], [{Expiring: 15895}]], [[{Expiring: 15883}], [{Expiring: 15882}]], [[{Expiring: 15867}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &78 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7664694ed7be442dabb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7664694ed7be442dabb4dc1b37b9a327", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ed4a40bea9474b59a5c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ed4a40bea9474b59a5c018634136518e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7664694ed7be442dabb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7664694ed7be442dabb4dc1b37b9a327"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *72
                trace: *73
                reached: 1
                exchanges: *76
                endings: *77
                logs:
                  B: "[2027-01-01 19:28:13,050] ERROR in app: Exception on /missing_row_advisory [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:28:13] \"\e[35m\e[1mPOST /missing_row_advisory HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831692.6379263, length: 0.6943576335906982}
                  changes: [{table: *19, row: ["19", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *78
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9864}], [{Expiring: 9862}]], [[{Expiring: 9848}], [{Expiring: 9840}]], [[{Expiring: 15987}], [{Expiring: 15984}]], [[{Expiring: 15928}], [{Expiring: 15912}]], [[{Expiring: 15904}], [{Expiring: 15901}]], [[{Expiring: 15886}], [Absent]]]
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
