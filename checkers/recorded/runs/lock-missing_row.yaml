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
      serial: &31
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ffeda7de706840ef895\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ffeda7de706840ef895656b6525f5768', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &2 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ffeda7de706840ef895\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ffeda7de706840ef895656b6525f5768'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6cfc2a8b62e447038bc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6cfc2a8b62e447038bc56d8fb7d02c9b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &4 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6cfc2a8b62e447038bc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6cfc2a8b62e447038bc56d8fb7d02c9b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &24
        - &28 [{id: &9 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [{id: &10 {actor: A, label: 4183680169, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &27 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [{id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &5 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &6 {actor: B, label: 4183680169, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &8 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &25 [&30 {slot: A, request: POST /missing_row, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /missing_row, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &26 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831664.5997403, length: 0.6356616020202637}
          changes: [{table: &15 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [12455, 22692, 22905, 27935, 35417, 36121, 36305, 36747, 37573, 37589, 38193, 39123, 39425, 39741, 40313, 41081, 43699, 43711, 44575, 45411, 46289, 46357]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 75a0fd8a1392437e8c3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "75a0fd8a1392437e8c3225aabd6dcf70", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 75a0fd8a1392437e8c3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "75a0fd8a1392437e8c3225aabd6dcf70"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8ef9ffd3a11f44a0847\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8ef9ffd3a11f44a08472f931dcce14f5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ef9ffd3a11f44a0847\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ef9ffd3a11f44a08472f931dcce14f5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &41 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [&46 {slot: B, request: POST /missing_row, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &45 {slot: A, request: POST /missing_row, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &47 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798831665.2950275, length: 0.6481802463531494}
          changes: [{table: *15, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 051ece5783514775acd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "051ece5783514775acd583223c2dd8ca", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *18
        - *19
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 051ece5783514775acd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "051ece5783514775acd583223c2dd8ca"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c849c20b8b464e2289c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c849c20b8b464e2289ca0760efb048a3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - *22
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c849c20b8b464e2289c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c849c20b8b464e2289ca0760efb048a3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831666.0028162, length: 0.8885245323181152}
          changes: [{table: *15, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &65 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0dc3787bab764f9abb7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0dc3787bab764f9abb7078a433bfb4a8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *18
            - *19
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item db335c4313bd46d08fc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'db335c4313bd46d08fcf044a42754757', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0dc3787bab764f9abb7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0dc3787bab764f9abb7078a433bfb4a8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &66 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &67
            - *28
            - *29
            - [&34 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&35 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &36 [&43 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &37 [&44 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &38 [*30, {slot: B, request: POST /missing_row, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &39 {A: *14, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831667.0029402, length: 0.4289250373840332}
              changes: [{table: *15, row: ["5", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
        serial: *31
        order_varies: false
        entries:
        - Reference:
            plan: *17
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2e82d9c3d1e241b9bc8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2e82d9c3d1e241b9bc89f0dcd3cc4b3f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2e82d9c3d1e241b9bc8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2e82d9c3d1e241b9bc89f0dcd3cc4b3f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 884f762eae814963bf3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "884f762eae814963bf3f3eb7e28b3a28", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 884f762eae814963bf3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "884f762eae814963bf3f3eb7e28b3a28"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *23
            trace: *24
            reached: 0
            exchanges: *25
            endings: *26
            logs: {}
            state:
              clock: {start: 1798831672.0192335, length: 0.6643445491790771}
              changes: [{table: *15, row: ["16", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *17, conditions: &32 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *17
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1f27fb4f5bf242b49c0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1f27fb4f5bf242b49c02eaf79fe4bb4e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1f27fb4f5bf242b49c0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1f27fb4f5bf242b49c02eaf79fe4bb4e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 77171af782e24acf9c9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "77171af782e24acf9c98a54584707c95", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 77171af782e24acf9c9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "77171af782e24acf9c98a54584707c95"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *23
                trace: *24
                reached: 0
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831668.6978948, length: 0.41740894317626953}
                  changes: [{table: *15, row: ["10", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *32
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9936}], [{Expiring: 9916}]], [[{Expiring: 9906}], [{Expiring: 9892}]], [[{Expiring: 9882}], [{Expiring: 9880}]], [[{Expiring: 9873}], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9948}], [{Expiring: 9943}]], [[{Expiring: 9938}], [{Expiring: 9934}]], [[{Expiring: 9923}], [Absent]]]
            has_references: false
          - trial: {plan: &33 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *32, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d08ee471d95a44c484a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd08ee471d95a44c484a757dc2c61766c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8529765080c1441da9e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8529765080c1441da9efb2609073311b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d08ee471d95a44c484a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd08ee471d95a44c484a757dc2c61766c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace:
                - *28
                - &40 [*34, 2]
                - &42 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*35, 3]
                - *36
                - *37
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798831669.1589735, length: 0.27995967864990234}
                  changes: [{table: *15, row: ["11", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *32
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9880}], [{Expiring: 9874}]], [[{Expiring: 9852}], [{Expiring: 9850}]], [[{Expiring: 9840}], [{Expiring: 9834}]], [[{Expiring: 9832}], [{Expiring: 9822}]], [[{Expiring: 9813}], [Absent]]]
            has_references: false
          - trial: {plan: *33, conditions: &48 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *33
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dbfc4a8de928413ca51\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dbfc4a8de928413ca51cfc71538df52f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 23644f588bbd4d839cb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "23644f588bbd4d839cbfb0649de40894", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: B, statement: {Sql: [[SELECT 1 FROM orders, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 23644f588bbd4d839cb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "23644f588bbd4d839cbfb0649de40894"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dbfc4a8de928413ca51\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dbfc4a8de928413ca51cfc71538df52f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *28
                - *40
                - [&55 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&56 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&57 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&58 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *42
                - [*43, 7]
                - [*44, 8]
                reached: 1
                exchanges: [*45, *46]
                endings: *47
                logs: {}
                state:
                  clock: {start: 1798831669.476421, length: 0.8132202625274658}
                  changes: [{table: *15, row: ["12", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2991}]], [[Absent], [{Expiring: 2986}]], [[{Expiring: 9838}], [{Expiring: 9824}]], [[{Expiring: 9820}], [{Expiring: 9798}]], [[{Expiring: 9790}], [{Expiring: 9784}]], [[{Expiring: 9772}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*12, *6], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a621db62e4ee4a8b918\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a621db62e4ee4a8b918e1e87bb091c52', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a621db62e4ee4a8b918\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a621db62e4ee4a8b918e1e87bb091c52'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ac5223fabd4d417da44\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ac5223fabd4d417da4417bb45821e0f9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ac5223fabd4d417da44\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ac5223fabd4d417da4417bb45821e0f9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *28
                - *29
                - *50
                - *51
                - [*34, 5]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831670.3394997, length: 0.813291072845459}
                  changes: [{table: *15, row: ["13", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2987}]], [[{Expiring: 9849}], [{Expiring: 9838}]], [[{Expiring: 9823}], [{Expiring: 9802}]], [[{Expiring: 9786}], [{Expiring: 9770}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9864}], [{Expiring: 9856}]], [[{Expiring: 9840}], [{Expiring: 9816}]], [[{Expiring: 9796}], [{Expiring: 9782}]], [[{Expiring: 9772}], [Absent]]]
            has_references: false
          - trial: {plan: &52 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8d5650ad3d4342b7b6b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8d5650ad3d4342b7b6b3aa90c0da18cd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e3eaa39849b24a91b8f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e3eaa39849b24a91b8fb458c17eb7f8b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e3eaa39849b24a91b8f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e3eaa39849b24a91b8fb458c17eb7f8b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8d5650ad3d4342b7b6b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8d5650ad3d4342b7b6b3aa90c0da18cd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &61 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace: &62
                - *28
                - *29
                - *50
                - &59 [*34, 4]
                - [*55, 5]
                - [*56, 6]
                - [*57, 7]
                - [*58, 8]
                - &60 [*43, 3]
                - [*44, 9]
                reached: 1
                exchanges: &63 [*30, *46]
                endings: &64 {A: *14, B: *14}
                logs: {}
                state:
                  clock: {start: 1798831671.212467, length: 0.7103893756866455}
                  changes: [{table: *15, row: ["14", "1"], count: 1}, {table: *15, row: ["15", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9928}], [{Expiring: 9902}]], [[{Expiring: 9888}], [{Expiring: 9877}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9868}], [{Expiring: 9844}]], [[{Expiring: 9839}], [{Expiring: 9825}]], [[{Expiring: 9812}], [{Expiring: 9796}]], [[{Expiring: 9761}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *52, conditions: *32, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b47e1962f74c4439b91\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b47e1962f74c4439b91ca70ccdaec0e8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 463627056b4248ffb53\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "463627056b4248ffb5322975eafc8d90", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b47e1962f74c4439b91\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b47e1962f74c4439b91ca70ccdaec0e8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
                trace:
                - *28
                - *29
                - *50
                - *59
                - *60
                - *37
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798831672.804953, length: 0.5551397800445557}
                  changes: [{table: *15, row: ["17", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *32
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9879}], [{Expiring: 9862}]], [[{Expiring: 9851}], [{Expiring: 9832}]], [[{Expiring: 9717}], [{Expiring: 9690}]], [[{Expiring: 9671}], [{Expiring: 9642}]], [[{Expiring: 9615}], [Absent]]]
            has_references: false
          - trial: {plan: *52, conditions: *48, is_replay: true}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3d98512bb76e491981c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3d98512bb76e491981c52aad5cb9c673", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 05ca71c1f9fc40f7911\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "05ca71c1f9fc40f7911901dbaad22b7c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 05ca71c1f9fc40f7911\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "05ca71c1f9fc40f7911901dbaad22b7c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3d98512bb76e491981c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3d98512bb76e491981c52aad5cb9c673"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *61
                trace: *62
                reached: 1
                exchanges: *63
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798831673.4337773, length: 0.5573654174804688}
                  changes: [{table: *15, row: ["18", "1"], count: 1}, {table: *15, row: ["19", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9945}], [{Expiring: 9922}]], [[{Expiring: 9916}], [{Expiring: 9907}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9902}], [{Expiring: 9896}]], [[{Expiring: 9883}], [{Expiring: 9868}]], [[{Expiring: 9863}], [{Expiring: 9856}]], [[{Expiring: 9849}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *65, conditions: &68 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 302b9908f90149839db\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "302b9908f90149839db1ad6dd8c8cc55", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 86cf73993e034b908a2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "86cf73993e034b908a29a306cbd81069", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 302b9908f90149839db\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "302b9908f90149839db1ad6dd8c8cc55"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *66
                trace: *67
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798831674.1930325, length: 0.44225502014160156}
                  changes: [{table: *15, row: ["20", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9912}], [{Expiring: 9892}]], [[{Expiring: 15985}], [{Expiring: 15977}]], [[{Expiring: 15950}], [{Expiring: 15939}]], [[{Expiring: 15925}], [{Expiring: 15912}]], [[{Expiring: 15900}], [Absent]]]
            has_references: false
          - trial: {plan: *65, conditions: &69 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5d4272e913c044bc89c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5d4272e913c044bc89c1261893d97e0b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 009b8547b5a44ddf9ae\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "009b8547b5a44ddf9ae53ecb578f4791", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5d4272e913c044bc89c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5d4272e913c044bc89c1261893d97e0b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *66
                trace: *67
                reached: 1
                exchanges: &70 [*30, {slot: B, request: POST /missing_row, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &71 {A: *14, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:27:54,854] ERROR in app: Exception on /missing_row [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:27:54] \"\e[35m\e[1mPOST /missing_row HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831674.6869648, length: 0.4141256809234619}
                  changes: [{table: *15, row: ["21", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9935}], [{Expiring: 9934}]], [[{Expiring: 15989}], [{Expiring: 15989}]], [[{Expiring: 15938}], [{Expiring: 15927}]], [[{Expiring: 15920}], [{Expiring: 15920}]], [[{Expiring: 15914}], [Absent]]]
            has_references: false
          - trial: {plan: *65, conditions: &72 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dccd92ded44a481e83b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dccd92ded44a481e83b9292c764bb461', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 796756a6a3474b9d9e5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "796756a6a3474b9d9e5ca0a4bd14f231", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dccd92ded44a481e83b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dccd92ded44a481e83b9292c764bb461'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *66
                trace: *67
                reached: 1
                exchanges: *70
                endings: *71
                logs:
                  B: "[2027-01-01 19:27:55,770] ERROR in app: Exception on /missing_row [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:27:55] \"\e[35m\e[1mPOST /missing_row HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831675.1595798, length: 0.929189920425415}
                  changes: [{table: *15, row: ["22", "1"], count: 1}]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 2966}]], [[{Expiring: 9856}], [{Expiring: 9850}]], [[{Expiring: 15977}], [{Expiring: 15942}]], [[{Expiring: 15880}], [{Expiring: 15864}]], [[{Expiring: 15846}], [{Expiring: 15844}]], [[{Expiring: 15838}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*9, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces:
            - [*10, [&73 {file: shop.py, line: 348, function: first_order, is_package: false}, &74 {file: shop.py, line: 353, function: null, is_package: false}, &75 {file: shop.py, line: 156, function: view, is_package: false}]]
            - [*27, [&76 {file: shop.py, line: 47, function: order, is_package: false}, *73, *74, *75]]
            naming_table: [[4183680169, *73], [4183680169, *74], [2716631783, *76], [2716631783, *73], [2716631783, *74]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
