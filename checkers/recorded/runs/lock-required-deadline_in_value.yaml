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
      serial: &34
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793680.992867 1798793683.9928367", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793680.992867", !bytes "1798793683.9928367"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793683.9928367", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793683.9928367"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793681.214568 1798793684.2145445", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793681.214568", !bytes "1798793684.2145445"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793684.2145445", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793684.2145445"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: &29 [&33 {slot: A, request: POST /deadline_in_value, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /deadline_in_value, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793680.9126046, length: 0.4012024402618408}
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
          ports: &20 [21266, 22353, 26790, 29351, 34617, 34737, 35105, 36985, 37967, 38343, 40113, 40275, 40433, 40573, 41355, 41577, 43565, 43867, 45445, 45821, 46349, 46503]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793681.4269798 1798793684.426959", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793681.4269798", !bytes "1798793684.426959"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793684.426959", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793684.426959"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793681.5901885 1798793684.5901692", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793681.5901885", !bytes "1798793684.5901692"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793684.5901692", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793684.5901692"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793681.3452697, length: 0.3794736862182617}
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
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793681.8192086 1798793684.8191867", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793681.8192086", !bytes "1798793684.8191867"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793684.8191867", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793684.8191867"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793682.0297213 1798793685.0296988", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793682.0297213", !bytes "1798793685.0296988"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793685.0296988", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793685.0296988"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798793681.7748768, length: 0.40132856369018555}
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
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793682.3364885 1798793685.3364627", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793682.3364885", !bytes "1798793685.3364627"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793682.5482688 1798793685.548233", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793682.5482688", !bytes "1798793685.548233"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793685.3364627", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793685.3364627"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &37 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &38
            - *31
            - &41 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &43 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&44 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&45 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &39 [*33, {slot: B, request: POST /deadline_in_value, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &40 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793682.2893243, length: 0.3673386573791504}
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
        serial: *34
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *21, conditions: &35 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793684.4926531 1798793687.4926414", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793684.4926531", !bytes "1798793687.4926414"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793687.4926414", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793687.4926414"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793684.8070803 1798793687.8070695", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793684.8070803", !bytes "1798793687.8070695"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793687.8070695", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793687.8070695"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798793684.4074337, length: 0.545513391494751}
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
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793685.0759432 1798793688.0759287", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793685.0759432", !bytes "1798793688.0759287"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793685.239137 1798793688.2391267", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793685.239137", !bytes "1798793688.2391267"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793688.0759287", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793688.0759287"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1798793685.0009928, length: 0.5027220249176025}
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
                  states: [[[Absent], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Timestamped]], [[Timestamped], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &49 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793685.6002011 1798793688.6001916", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793685.6002011", !bytes "1798793688.6001916"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 shop:item 1798793685.730681 1798793688.73067", arguments: [!bytes 'if tonumber(redis.call(''get'', KEYS[1]) or 0) < tonumber(ARGV[1]) then return redis.call(''set'', KEYS[1], ARGV[2]) end', [49], !bytes 'shop:item', !bytes "1798793685.730681", !bytes "1798793688.73067"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "7c92a1a53ddac32ba80bbb8e0f4e4450dc638937", parts: ["774d9c7761aa0776"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793688.73067", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793688.73067"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1798793688.6001916", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1798793688.6001916"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798793685.5310352, length: 0.3984498977661133}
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
        sources: {"0": {was_tried: true, traces: [[*11, [{file: shop.py, line: 284, function: deadline_in_value, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
