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
    progress: {coverage: {run: [6, 7], missed: [0, 1], pending: [0, 19]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &74
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e68dd12e7aba4ed9911\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'e68dd12e7aba4ed99113b640dc5d8630', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &1 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &5 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e68dd12e7aba4ed9911\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e68dd12e7aba4ed99113b640dc5d8630'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4f10d7df1d8041ebab1\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "4f10d7df1d8041ebab1ae7b0ad0a8e7f", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: &6 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4f10d7df1d8041ebab1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4f10d7df1d8041ebab1ae7b0ad0a8e7f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &37 [{id: &11 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &12 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &103 [{id: &13 {actor: A, label: 776902997, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &7 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 1037759360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &9 {actor: B, label: 776902997, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&16 {slot: A, request: POST /short-fenced, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &15 {slot: B, request: POST /short-fenced, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &17 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798794612.9997392, length: 1.0336062908172607}
          changes: &18
          - table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "2"]
            count: 1
          - &38
            table: *4
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [13305, 18974, 24472, 27132, 32939, 33383, 34063, 35527, 36609, 36611, 36941, 37213, 38275, 38457, 38563, 39515, 39841, 40265, 40887, 42521, 43779, 44987]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0a8a23914eb64ccbb3f\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "0a8a23914eb64ccbb3f31893adb29861", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0a8a23914eb64ccbb3f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0a8a23914eb64ccbb3f31893adb29861"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3804e752b2c7432f808\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "3804e752b2c7432f80837be919ec7d08", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3804e752b2c7432f808\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3804e752b2c7432f80837be919ec7d08"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &34
        - &50 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &54 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &35 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798794614.1582246, length: 0.926978588104248}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7554e4cdcfd64da0b33\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "7554e4cdcfd64da0b3350a0d8f7fcead", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - *22
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7554e4cdcfd64da0b33\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7554e4cdcfd64da0b3350a0d8f7fcead"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d3da66ea77bc44ae9ab\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'd3da66ea77bc44ae9aba4d57a774498a', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d3da66ea77bc44ae9ab\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd3da66ea77bc44ae9aba4d57a774498a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *17
        logs: {}
        state:
          clock: {start: 1798794615.143621, length: 1.0750222206115723}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &75
        Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ce7db537a43341aab84\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'ce7db537a43341aab843dbab075ca913', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ce7db537a43341aab84\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ce7db537a43341aab843dbab075ca913'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3855e6410aa844c7a31\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "3855e6410aa844c7a3195ccf1db6fc18", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *32
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3855e6410aa844c7a31\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3855e6410aa844c7a3195ccf1db6fc18"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *17
          logs: {}
          state:
            clock: {start: 1798794617.7259297, length: 0.6549339294433594}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &79 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4ee194107c4b4749845\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "4ee194107c4b4749845d22dd50a9264f", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &64 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &36 {Redis: {name: SET, text: "SET shop:item 3cc4e506ccc94a28938\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "3cc4e506ccc94a28938b862234bacec8", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3cc4e506ccc94a28938\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3cc4e506ccc94a28938b862234bacec8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &68 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ee194107c4b4749845\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ee194107c4b4749845d22dd50a9264f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *37
            - &69 [&41 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &70 [&42 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &90 [&43 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &91 [&44 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &92 [&45 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &84 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&46 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &47 [&85 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *27
            endings: *17
            logs: {}
            state:
              clock: {start: 1798794616.5283098, length: 1.10611891746521}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 8
      - &76
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item afbffc70ed07462985c\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'afbffc70ed07462985c6b3891041f54d', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item afbffc70ed07462985c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'afbffc70ed07462985c6b3891041f54d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: [*15]
          endings: {B: *3}
          logs: {}
          state:
            clock: {start: 1798794619.4163105, length: 0.2704336643218994}
            changes: &51
            - table: *4
              row: ["2", "4", "1"]
              count: 1
            - *38
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &87 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 10932d1188c24308a72\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "10932d1188c24308a722b96f9ec109fe", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - &88 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &52 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &39 {Redis: {name: SET, text: "SET shop:item 150bd94d779c45e482a\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "150bd94d779c45e482a76cc5bd7b9c41", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *39, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 150bd94d779c45e482a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "150bd94d779c45e482a76cc5bd7b9c41"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 10932d1188c24308a72\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "10932d1188c24308a722b96f9ec109fe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Ended: A}]
            trace:
            - *37
            - *40
            - &89 [*41, 3]
            - [*42, 4]
            - &71 [*43, 5]
            - [*44, 6]
            - [*45, 7]
            - &93 [*46, 2]
            - *47
            reached: 1
            exchanges: &95 [{slot: A, request: POST /short-fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *15]
            endings: &96 {A: &62 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *3}
            logs: {}
            state:
              clock: {start: 1798794618.5346246, length: 0.8133628368377686}
              changes: &63
              - table: *4
                row: ["2", "4", "2"]
                count: 1
              - *38
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2e594fbfffa441038c8\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "2e594fbfffa441038c81501712b7ea2d", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &48 {slot: A, statement: &49 {Redis: {name: SET, text: "SET shop:item f859bbff05384278b9e\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'f859bbff05384278b9edb84f046e1c5a', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *48
            - {slot: A, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f859bbff05384278b9e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f859bbff05384278b9edb84f046e1c5a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2e594fbfffa441038c8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2e594fbfffa441038c81501712b7ea2d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *50
            - [&55 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&56 {id: {actor: A, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &57 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &58 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &59 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&60 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&61 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *35
            endings: *17
            logs: {}
            state:
              clock: {start: 1798794620.70367, length: 0.8741281032562256}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - &77
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aaa569b5fa674dffb8a\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'aaa569b5fa674dffb8aed6b317c609f7', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aaa569b5fa674dffb8a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aaa569b5fa674dffb8aed6b317c609f7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: [*16]
          endings: {A: *3}
          logs: {}
          state:
            clock: {start: 1798794622.2772055, length: 0.2008352279663086}
            changes: *51
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a88c3de95d704cde9a6\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a88c3de95d704cde9a6efcc2b67456cd', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &53 {Redis: {name: SET, text: "SET shop:item 9c7aaafa449248cabf8\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "9c7aaafa449248cabf8f02de6e6c942d", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *53, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9c7aaafa449248cabf8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9c7aaafa449248cabf8f02de6e6c942d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a88c3de95d704cde9a6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a88c3de95d704cde9a6efcc2b67456cd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Ended: B}]
            trace:
            - *50
            - *54
            - [*55, 3]
            - [*56, 4]
            - *57
            - *58
            - *59
            - [*60, 2]
            - [*61, 8]
            reached: 1
            exchanges: [&72 {slot: B, request: POST /short-fenced, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *16]
            endings: &73 {A: *3, B: *62}
            logs: {}
            state:
              clock: {start: 1798794621.6285403, length: 0.6201653480529785}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *9], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item be99ca31766b41ec9c3\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'be99ca31766b41ec9c328a2d4416dca9', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *64
            - &65 {slot: B, statement: &66 {Redis: {name: SET, text: "SET shop:item 8bfdba57638d43f5b8e\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "8bfdba57638d43f5b8ebc727e6389911", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *65
            - {slot: B, statement: *66, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *67
            - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *52, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item be99ca31766b41ec9c3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'be99ca31766b41ec9c328a2d4416dca9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8bfdba57638d43f5b8e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8bfdba57638d43f5b8ebc727e6389911"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Ended: B}]
            trace:
            - *37
            - *69
            - *70
            - &82 [{id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *71
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [&98 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [&99 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - &104 [&100 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&101 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: [*16, *72]
            endings: *73
            logs: {}
            state:
              clock: {start: 1798794628.0830202, length: 0.7634172439575195}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *74
        order_varies: false
        entries:
        - *75
        - *76
        - *77
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *20, conditions: &78 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *20
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cc1d4b77f6a540c5a18\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'cc1d4b77f6a540c5a18f27dffa3deac9', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cc1d4b77f6a540c5a18\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cc1d4b77f6a540c5a18f27dffa3deac9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 353fe4dee987479fa67\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "353fe4dee987479fa67b7a43ad6312b2", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 353fe4dee987479fa67\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "353fe4dee987479fa67b7a43ad6312b2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *25
                trace: *26
                reached: 0
                exchanges: *27
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798794629.704749, length: 0.35349607467651367}
                  changes: *18
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *78
                  states: [[[Absent], [{Expiring: 396}]], [[{Expiring: 9957}], [{Expiring: 9953}]], [[{Expiring: 9940}], [{Expiring: 9930}]], [[{Expiring: 9922}], [Absent]], [[Absent], [{Expiring: 393}]], [[{Expiring: 9936}], [{Expiring: 9935}]], [[{Expiring: 9933}], [{Expiring: 9919}]], [[{Expiring: 9903}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: *78, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 027877d84305459dbcb\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "027877d84305459dbcb2c6b59c480463", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - &80 {slot: B, statement: &81 {Redis: {name: SET, text: "SET shop:item b5321c1e6c534e1fbe5\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'b5321c1e6c534e1fbe5921ccd99116b1', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *80
                - *80
                - *80
                - {slot: B, statement: *81, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 027877d84305459dbcb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "027877d84305459dbcb2c6b59c480463"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b5321c1e6c534e1fbe5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b5321c1e6c534e1fbe5921ccd99116b1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *37
                - *69
                - *70
                - *82
                - [{id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: *27
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798794630.1023715, length: 1.5030925273895264}
                  changes: *18
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *78
                  states: [[[Absent], [{Expiring: 400}]], [[{Expiring: 9856}], [{Expiring: 9829}]], [[{Expiring: 9559}], [{Expiring: 9556}]], [[{Expiring: 9287}], [{Expiring: 9278}]], [[{Expiring: 9022}], [{Expiring: 9018}]], [[{Expiring: 8761}], [{Expiring: 8761}]], [[{Expiring: 8757}], [{Expiring: 8745}]], [[{Expiring: 8735}], [Absent]], [[Absent], [{Expiring: 399}]], [[{Expiring: 9929}], [{Expiring: 9921}]], [[{Expiring: 9910}], [{Expiring: 9898}]], [[{Expiring: 9882}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &86 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 39cf260af3874b62947\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "39cf260af3874b62947fc6120d8dbacf", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *64
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 27ca474004a64e63b87\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "27ca474004a64e63b87784651fffcfce", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *67
                - *83
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 27ca474004a64e63b87\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "27ca474004a64e63b87784651fffcfce"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 39cf260af3874b62947\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "39cf260af3874b62947fc6120d8dbacf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *37
                - *69
                - [*43, 3]
                - [*44, 4]
                - [*45, 5]
                - *84
                - [*46, 6]
                - &94 [*85, 7]
                reached: 1
                exchanges: *27
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798794631.6275403, length: 0.5703306198120117}
                  changes: *18
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 394}]], [[Absent], [{Expiring: 389}]], [[{Expiring: 9958}], [{Expiring: 9940}]], [[{Expiring: 9935}], [{Expiring: 9915}]], [[{Expiring: 9908}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *87, conditions: *86, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d020282b13714bd4831\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'd020282b13714bd48318b086eff6895b', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *88
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b629a75be0e343ad917\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'b629a75be0e343ad91713cc3d0568d27', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b629a75be0e343ad917\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b629a75be0e343ad91713cc3d0568d27'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d020282b13714bd4831\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd020282b13714bd48318b086eff6895b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *37
                - *40
                - *89
                - *90
                - *91
                - *92
                - *93
                - *94
                reached: 1
                exchanges: *95
                endings: *96
                logs: {}
                state:
                  clock: {start: 1798794632.217832, length: 0.5754926204681396}
                  changes: *63
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 400}]], [[{Expiring: 9956}], [{Expiring: 9955}]], [[Absent], [{Expiring: 399}]], [[{Expiring: 9909}], [{Expiring: 9865}]], [[{Expiring: 9849}], [{Expiring: 9834}]], [[{Expiring: 9814}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &97 {order: [A, B], pauses: [*13, *9], swaps_workers: false}, conditions: *86, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5de65bf06ad844efbda\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "5de65bf06ad844efbda9478e0ec25d5e", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 48c0458d582e4b368b9\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "48c0458d582e4b368b9b066e3c4038a4", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5de65bf06ad844efbda\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5de65bf06ad844efbda9478e0ec25d5e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 48c0458d582e4b368b9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "48c0458d582e4b368b9b066e3c4038a4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *37
                - *40
                - *89
                - *90
                - [*98, 2]
                - [*99, 6]
                - [*100, 5]
                - &105 [*101, 7]
                reached: 2
                exchanges: *27
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798794632.8651958, length: 0.49878764152526855}
                  changes: *18
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 394}]], [[{Expiring: 9924}], [{Expiring: 9923}]], [[Absent], [{Expiring: 396}]], [[{Expiring: 9951}], [{Expiring: 9950}]], [[{Expiring: 9939}], [{Expiring: 9924}]], [[{Expiring: 9913}], [{Expiring: 9900}]], [[{Expiring: 9883}], [{Expiring: 9868}]], [[{Expiring: 9860}], [Absent]]]
            has_references: false
          - trial: {plan: &102 {order: [A, B], pauses: [*14, *8], swaps_workers: false}, conditions: *86, is_replay: false}
            run:
              Ok:
                plan: *102
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a4594037d8374594aa2\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a4594037d8374594aa29053368fa1b9d', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a4594037d8374594aa2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a4594037d8374594aa29053368fa1b9d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1eab450a007c424baa4\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "1eab450a007c424baa4675bf2f6ef64d", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1eab450a007c424baa4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1eab450a007c424baa4675bf2f6ef64d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *37
                - *40
                - *103
                - [*41, 4]
                - [*99, 3]
                - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - *104
                - *105
                reached: 2
                exchanges: *27
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798794633.417736, length: 0.27363038063049316}
                  changes: *18
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *19
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 400}]], [[{Expiring: 9950}], [{Expiring: 9946}]], [[{Expiring: 9944}], [{Expiring: 9932}]], [[Absent], [{Expiring: 396}]], [[{Expiring: 9968}], [{Expiring: 9961}]], [[{Expiring: 9948}], [{Expiring: 9941}]], [[{Expiring: 9938}], [{Expiring: 9928}]], [[{Expiring: 9922}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*11, [{file: shop.py, line: 370, function: short_lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
