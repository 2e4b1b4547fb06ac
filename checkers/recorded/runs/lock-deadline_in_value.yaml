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
      serial: &33
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831493.6114128 1798831496.6113923", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831493.6114128", !bytes "1798831496.6113923"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831496.6113923", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831496.6113923"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831493.7405703 1798831496.7405512", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831493.7405703", !bytes "1798831496.7405512"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831496.7405512", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831496.7405512"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &28
        - &31 [{id: &11 {actor: A, label: 1317971724, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &12 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &14 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &7 {actor: B, label: 1317971724, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &10 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [&29 {slot: A, request: POST /deadline_in_value, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /deadline_in_value, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &30 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831493.558224, length: 0.22556066513061523}
          changes:
          - &17
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &18
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &19 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [18119, 24330, 26870, 28925, 33615, 33769, 37183, 37771, 38327, 39013, 39017, 40049, 40647, 41353, 41715, 42133, 42989, 43605, 43791, 44709, 44973, 45339]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831493.8804932 1798831496.8804739", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831493.8804932", !bytes "1798831496.8804739"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831496.8804739", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831496.8804739"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831493.946519 1798831496.9464984", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831493.946519", !bytes "1798831496.9464984"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831496.9464984", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831496.9464984"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &42 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [&47 {slot: B, request: POST /deadline_in_value, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &46 {slot: A, request: POST /deadline_in_value, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &48 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798831493.8408227, length: 0.1567096710205078}
          changes:
          - *17
          - *18
          - {table: *19, row: ["3", "1"], count: 1}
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
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831494.0304008 1798831497.0303783", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831494.0304008", !bytes "1798831497.0303783"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831497.0303783", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831497.0303783"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831494.1209123 1798831497.1208909", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831494.1209123", !bytes "1798831497.1208909"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831497.1208909", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831497.1208909"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: &34 [*29, {slot: B, request: POST /deadline_in_value, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: *30
        logs: {}
        state:
          clock: {start: 1798831494.0116582, length: 0.23949337005615234}
          changes:
          - *17
          - *18
          - {table: *19, row: ["4", "1"], count: 1}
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
            plan: &36 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831494.4435878 1798831497.4435687", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831494.4435878", !bytes "1798831497.4435687"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831494.7235837 1798831497.7235644", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831494.7235837", !bytes "1798831497.7235644"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831497.4435687", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831497.4435687"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &37 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &38
            - *31
            - &41 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &43 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&44 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&45 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &39 [*29, {slot: B, request: POST /deadline_in_value, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &40 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831494.3570037, length: 0.46358776092529297}
              changes:
              - *17
              - *18
              - {table: *19, row: ["5", "1"], count: 1}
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
        serial: *33
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *21, conditions: &35 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.031706 1798831500.0316956", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.031706", !bytes "1798831500.0316956"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.0316956", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.0316956"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.2414436 1798831500.2414336", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.2414436", !bytes "1798831500.2414336"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.2414336", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.2414336"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *34
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831496.9426246, length: 0.35845398902893066}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: [[[Absent], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Absent]], [[Absent], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: *35, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.3600404 1798831500.3600292", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.3600404", !bytes "1798831500.3600292"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.4673684 1798831500.4673593", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.4673684", !bytes "1798831500.4673593"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.3600292", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.3600292"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1798831497.3201368, length: 0.2513620853424072}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: &51 [[[Absent], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &49 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.6203625 1798831500.6203465", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.6203625", !bytes "1798831500.6203465"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.7347937 1798831500.7347836", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.7347937", !bytes "1798831500.7347836"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.7347836", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.7347836"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.6203465", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.6203465"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *31
                - *41
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *43
                - [*44, 7]
                - [*45, 8]
                reached: 1
                exchanges: [*46, *47]
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831497.5984921, length: 0.27765583992004395}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [Timestamped]], [[Absent], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &50 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831497.9623876 1798831500.962377", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831497.9623876", !bytes "1798831500.962377"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831498.1090968 1798831501.1090841", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831498.1090968", !bytes "1798831501.1090841"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831500.962377", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831500.962377"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1798831497.898622, length: 0.32983970642089844}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *50
                  states: *51
            has_references: false
          - trial: {plan: *36, conditions: &52 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831498.3190768 1798831501.319066", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831498.3190768", !bytes "1798831501.319066"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831498.4950154 1798831501.4950054", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831498.4950154", !bytes "1798831501.4950054"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831501.319066", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831501.319066"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 1
                exchanges: &53 [*29, {slot: B, request: POST /deadline_in_value, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &54 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:58,582] ERROR in app: Exception on /deadline_in_value [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 284, in deadline_in_value\n    require(store.eval(take, 1, KEY, time.time(), end))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11223, in eval\n    return self._eval(\"EVAL\", script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11192, in _eval\n    return self.execute_command(command, script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:58] \"\e[35m\e[1mPOST /deadline_in_value HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831498.2676063, length: 0.6282498836517334}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: *51
            has_references: false
          - trial: {plan: *36, conditions: &55 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831499.0289445 1798831502.0289342", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831499.0289445", !bytes "1798831502.0289342"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798831499.2944937 1798831502.2944822", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798831499.2944937", !bytes "1798831502.2944822"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798831502.0289342", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798831502.0289342"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 1
                exchanges: *53
                endings: *54
                logs:
                  B: "[2027-01-01 19:24:59,348] ERROR in app: Exception on /deadline_in_value [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 284, in deadline_in_value\n    require(store.eval(take, 1, KEY, time.time(), end))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11223, in eval\n    return self._eval(\"EVAL\", script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 11192, in _eval\n    return self.execute_command(command, script, numkeys, *keys_and_args)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:59] \"\e[35m\e[1mPOST /deadline_in_value HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831498.9364073, length: 0.7199745178222656}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: *51
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*11, [{file: shop.py, line: 284, function: deadline_in_value, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
