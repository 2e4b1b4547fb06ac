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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &32
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ad67d631c61f4d85afd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ad67d631c61f4d85afda7a1f73ba943f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM seats WHERE seat = 7, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &3 {Sql: [[INSERT INTO seats (seat) VALUES (7), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ad67d631c61f4d85afd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ad67d631c61f4d85afda7a1f73ba943f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5aaddf85b97c4292ae4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5aaddf85b97c4292ae4ca83a278c78e8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5aaddf85b97c4292ae4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5aaddf85b97c4292ae4ca83a278c78e8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &25
        - &29 [{id: &10 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: &11 {actor: A, label: 2583678252, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &28 {actor: A, label: 2917843330, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &13 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &6 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &7 {actor: B, label: 2583678252, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &9 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &26 [&31 {slot: A, request: POST /lease_unique, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /lease_unique, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &27 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831228.3735461, length: 0.1654970645904541}
          changes: [{table: &16 {name: seats, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: seat, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["2", "7"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [16815, 16901, 19220, 28490, 32829, 34103, 34677, 35565, 36479, 37903, 39579, 40035, 40547, 41697, 41699, 42513, 43925, 44571, 44925, 46321, 46389, 46597]
          delay_queues: []
          has_unread_keys: false
      - plan: &33 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1c5550d0b2be4f2d82e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1c5550d0b2be4f2d82ed125b8d6eb246", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1c5550d0b2be4f2d82e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1c5550d0b2be4f2d82ed125b8d6eb246"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9d0b60c5386f467c8e1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9d0b60c5386f467c8e131d2fd748800e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9d0b60c5386f467c8e1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9d0b60c5386f467c8e131d2fd748800e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace: &40
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &52 {actor: B, label: 2917843330, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &41 [&57 {slot: B, request: POST /lease_unique, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &56 {slot: A, request: POST /lease_unique, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &42 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798831228.5619912, length: 0.2482442855834961}
          changes: [{table: *16, row: ["3", "7"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cce3245133ce4e18a2f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cce3245133ce4e18a2fea75e682382a3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *19
        - *20
        - *21
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cce3245133ce4e18a2f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cce3245133ce4e18a2fea75e682382a3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 562b1d0bfa684febaf5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "562b1d0bfa684febaf5db8b4c0703471", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 562b1d0bfa684febaf5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "562b1d0bfa684febaf5db8b4c0703471"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *27
        logs: {}
        state:
          clock: {start: 1798831228.8260374, length: 0.17190861701965332}
          changes: [{table: *16, row: ["4", "7"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &67 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dae1d770a31f46f983b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dae1d770a31f46f983b3c5983d68b9d5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - *20
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f634370e3e3f4b10920\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f634370e3e3f4b10920f6943993a2038', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dae1d770a31f46f983b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dae1d770a31f46f983b3c5983d68b9d5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &84 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &85
            - *29
            - *30
            - &70 [&45 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &73 [&46 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &47 [&54 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &48 [&55 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &49 [*31, {slot: B, request: POST /lease_unique, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &50 {A: *15, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831229.0312164, length: 0.15996026992797852}
              changes: [{table: *16, row: ["5", "7"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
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
        serial: *32
        order_varies: false
        entries:
        - Reference:
            plan: *33
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 44d66f0e87c04a53821\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "44d66f0e87c04a53821b44ebad8169a4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *36
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 44d66f0e87c04a53821\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "44d66f0e87c04a53821b44ebad8169a4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 78fd8b2c7b51497ea37\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "78fd8b2c7b51497ea379109add258bda", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 78fd8b2c7b51497ea37\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "78fd8b2c7b51497ea379109add258bda"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *39
            trace: *40
            reached: 0
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798831232.9775207, length: 0.18819212913513184}
              changes: [{table: *16, row: ["18", "7"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *18, conditions: &43 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *18
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 48d75111aace4dc9a26\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "48d75111aace4dc9a26481bd16ceb249", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 48d75111aace4dc9a26\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "48d75111aace4dc9a26481bd16ceb249"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 590f72c4c282474d992\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "590f72c4c282474d992a0b3415c74684", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 590f72c4c282474d992\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "590f72c4c282474d992a0b3415c74684"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798831230.1823027, length: 0.3058040142059326}
                  changes: [{table: *16, row: ["10", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9966}], [{Expiring: 9960}]], [[{Expiring: 9958}], [{Expiring: 9948}]], [[{Expiring: 9944}], [{Expiring: 9944}]], [[{Expiring: 9939}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9937}], [{Expiring: 9928}]], [[{Expiring: 9925}], [{Expiring: 9925}]], [[{Expiring: 9917}], [Absent]]]
            has_references: false
          - trial: {plan: &44 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aa57a9d6ffbf4ab5a8b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'aa57a9d6ffbf4ab5a8bf0271b2be3e24', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item de9224ce9db84dcda0d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'de9224ce9db84dcda0d8a9f95111589c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aa57a9d6ffbf4ab5a8b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aa57a9d6ffbf4ab5a8bf0271b2be3e24'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace:
                - *29
                - &51 [*45, 2]
                - &53 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*46, 3]
                - *47
                - *48
                reached: 1
                exchanges: *49
                endings: *50
                logs: {}
                state:
                  clock: {start: 1798831230.5129905, length: 0.1940608024597168}
                  changes: [{table: *16, row: ["11", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9901}], [{Expiring: 9900}]], [[{Expiring: 9893}], [{Expiring: 9888}]], [[{Expiring: 9883}], [{Expiring: 9878}]], [[{Expiring: 9872}], [{Expiring: 9864}]], [[{Expiring: 9859}], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &58 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 45ac683b82c74b1fba5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "45ac683b82c74b1fba5dec4f5aec1daf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5e099ceb7a3f464183b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5e099ceb7a3f464183b9c4b96ec1f3e2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &63 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e099ceb7a3f464183b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e099ceb7a3f464183b9c4b96ec1f3e2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 45ac683b82c74b1fba5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "45ac683b82c74b1fba5dec4f5aec1daf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *29
                - *51
                - [&64 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&65 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&71 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&72 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *53
                - [*54, 7]
                - [*55, 8]
                reached: 1
                exchanges: [*56, *57]
                endings: *42
                logs: {}
                state:
                  clock: {start: 1798831230.7333572, length: 0.299407958984375}
                  changes: [{table: *16, row: ["12", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9944}], [{Expiring: 9943}]], [[{Expiring: 9937}], [{Expiring: 9934}]], [[{Expiring: 9933}], [{Expiring: 9932}]], [[{Expiring: 9926}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &59 {order: [A, B], pauses: [*13, *7], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3dd90f72d2f643bda71\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3dd90f72d2f643bda71f650486e49a56", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3dd90f72d2f643bda71\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3dd90f72d2f643bda71f650486e49a56"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 435a19c721394a9384a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "435a19c721394a9384ad40256f9c5f4c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 435a19c721394a9384a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "435a19c721394a9384ad40256f9c5f4c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *29
                - *30
                - *60
                - *61
                - [*45, 5]
                - [&79 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&81 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *26
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798831231.0673301, length: 0.47116661071777344}
                  changes: [{table: *16, row: ["13", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9934}], [{Expiring: 9930}]], &66 [[{Expiring: 9923}], [{Expiring: 9914}]], [[{Expiring: 9911}], [{Expiring: 9903}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9850}], [{Expiring: 9838}]], [[{Expiring: 9827}], [{Expiring: 9819}]], [[{Expiring: 9810}], [{Expiring: 9809}]], [[{Expiring: 9796}], [Absent]]]
            has_references: false
          - trial: {plan: &62 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cd74c4e93f3749cb907\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cd74c4e93f3749cb9074cf63bbf590d4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b943dc2fff5a4142b73\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b943dc2fff5a4142b73aad2fe5551705', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *63
                - &76 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &68 {Error: {message: duplicate key value violates unique constraint "seats_seat_key", conflict: Constraint}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cd74c4e93f3749cb907\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cd74c4e93f3749cb9074cf63bbf590d4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &77 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b943dc2fff5a4142b73\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b943dc2fff5a4142b73aad2fe5551705'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *29
                - *30
                - *60
                - [*45, 4]
                - [*64, 5]
                - [*65, 6]
                - [*54, 3]
                - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: &80 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: &82 [*31, {slot: B, request: POST /lease_unique, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &83 {A: *15, B: &74 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:20:32,178] ERROR in app: Exception on /lease_unique [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 119, in take_seat\n    db.execute(\"INSERT INTO seats (seat) VALUES (7)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"seats_seat_key\"\nDETAIL:  Key (seat)=(7) already exists.\n127.0.0.1 - - [01/Jan/2027 19:20:32] \"\e[35m\e[1mPOST /lease_unique HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831231.5837, length: 0.7789642810821533}
                  changes: [{table: *16, row: ["14", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 9845}], [{Expiring: 9843}]], [[{Expiring: 9842}], [{Expiring: 9832}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9949}], [{Expiring: 9947}]], [[{Expiring: 9945}], [{Expiring: 9940}]], *66, [[{Expiring: 9906}], [{Expiring: 9896}]], [[{Expiring: 9885}], [{Expiring: 9875}]], [[{Expiring: 9855}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4c150afce4284223a9e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4c150afce4284223a9e9d1ba4f25186f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *68, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4f4c37e032054231812\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4f4c37e0320542318120d6eec3e7499c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *63
                - *69
                - *23
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4f4c37e032054231812\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4f4c37e0320542318120d6eec3e7499c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4c150afce4284223a9e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4c150afce4284223a9e9d1ba4f25186f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *29
                - *30
                - *70
                - &78 [*64, 4]
                - [*65, 5]
                - [*71, 6]
                - [*72, 7]
                - *73
                - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [*55, 9]
                reached: 1
                exchanges: [{slot: A, request: POST /lease_unique, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *57]
                endings: {A: *74, B: *15}
                logs:
                  A: "[2027-01-01 19:20:32,770] ERROR in app: Exception on /lease_unique [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 119, in take_seat\n    db.execute(\"INSERT INTO seats (seat) VALUES (7)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"seats_seat_key\"\nDETAIL:  Key (seat)=(7) already exists.\n127.0.0.1 - - [01/Jan/2027 19:20:32] \"\e[35m\e[1mPOST /lease_unique HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831232.4057698, length: 0.5345842838287354}
                  changes: [{table: *16, row: ["16", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9919}], [{Expiring: 9915}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9942}], [{Expiring: 9934}]], [[{Expiring: 9927}], [{Expiring: 9917}]], [[{Expiring: 9912}], [{Expiring: 9909}]], [[{Expiring: 9904}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &75 {order: [A, B], pauses: [*28, *52], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5b99c5c09037447989d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5b99c5c09037447989d9de704d947b7d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 82151eb3c5f94aa88a2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "82151eb3c5f94aa88a24a5ceae6a760d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *63
                - *76
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5b99c5c09037447989d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5b99c5c09037447989d9de704d947b7d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *77
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 82151eb3c5f94aa88a2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "82151eb3c5f94aa88a24a5ceae6a760d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *29
                - *30
                - *70
                - *78
                - [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [*79, 7]
                - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *80, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [*81, 9]
                reached: 2
                exchanges: *82
                endings: *83
                logs:
                  B: "[2027-01-01 19:20:33,419] ERROR in app: Exception on /lease_unique [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 156, in view\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 119, in take_seat\n    db.execute(\"INSERT INTO seats (seat) VALUES (7)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"seats_seat_key\"\nDETAIL:  Key (seat)=(7) already exists.\n127.0.0.1 - - [01/Jan/2027 19:20:33] \"\e[35m\e[1mPOST /lease_unique HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831233.2019348, length: 0.37920188903808594}
                  changes: [{table: *16, row: ["19", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9959}], [{Expiring: 9957}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9973}], [{Expiring: 9972}]], [[{Expiring: 9971}], [{Expiring: 9967}]], [[{Expiring: 9966}], [{Expiring: 9966}]], [[{Expiring: 9965}], [{Expiring: 9964}]], [[{Expiring: 9958}], [{Expiring: 9956}]], [[{Expiring: 9956}], [{Expiring: 9955}]], [[{Expiring: 9950}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: &86 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 64f3cf7eb98b444e99e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "64f3cf7eb98b444e99e622c306f9128a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item dfb534693a7e4cdb965\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dfb534693a7e4cdb9657739e739bb51b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 64f3cf7eb98b444e99e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "64f3cf7eb98b444e99e622c306f9128a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *84
                trace: *85
                reached: 1
                exchanges: *49
                endings: *50
                logs: {}
                state:
                  clock: {start: 1798831233.6087475, length: 0.11084556579589844}
                  changes: [{table: *16, row: ["21", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9979}], [{Expiring: 9978}]], [[{Expiring: 15987}], [{Expiring: 15987}]], [[{Expiring: 15975}], [{Expiring: 15970}]], [[{Expiring: 15969}], [{Expiring: 15966}]], [[{Expiring: 15962}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: &87 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0f416b33397348a9a90\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0f416b33397348a9a90b2863b9b4bee4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 64f6430cf60a4ac6b7d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "64f6430cf60a4ac6b7dd50c47780a15d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0f416b33397348a9a90\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0f416b33397348a9a90b2863b9b4bee4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *84
                trace: *85
                reached: 1
                exchanges: *82
                endings: *83
                logs:
                  B: "[2027-01-01 19:20:33,887] ERROR in app: Exception on /lease_unique [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:20:33] \"\e[35m\e[1mPOST /lease_unique HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831233.7507129, length: 0.3188967704772949}
                  changes: [{table: *16, row: ["22", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9970}], [{Expiring: 9969}]], [[{Expiring: 15988}], [{Expiring: 15988}]], [[{Expiring: 15974}], [{Expiring: 15971}]], [[{Expiring: 15970}], [{Expiring: 15969}]], [[{Expiring: 15964}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: &88 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9558650dd58a46239a1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9558650dd58a46239a1eaebfbe1f9f06", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3fe377d0699746e0ab9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3fe377d0699746e0ab9a9c5859780a77", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9558650dd58a46239a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9558650dd58a46239a1eaebfbe1f9f06"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *84
                trace: *85
                reached: 1
                exchanges: *82
                endings: *83
                logs:
                  B: "[2027-01-01 19:20:34,188] ERROR in app: Exception on /lease_unique [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:20:34] \"\e[35m\e[1mPOST /lease_unique HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831234.0891879, length: 0.29254627227783203}
                  changes: [{table: *16, row: ["23", "7"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *17
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *88
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9977}], [{Expiring: 9975}]], [[{Expiring: 15988}], [{Expiring: 15987}]], [[{Expiring: 15967}], [{Expiring: 15963}]], [[{Expiring: 15960}], [{Expiring: 15959}]], [[{Expiring: 15955}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*10, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
