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
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3d317731569a42f8b0b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3d317731569a42f8b0b20d9be8bc7d81", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3d317731569a42f8b0b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3d317731569a42f8b0b20d9be8bc7d81"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 84e9cce0f04b43f6856\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "84e9cce0f04b43f6856005677a682c72", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &29 [{id: &10 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: &11 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &30 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &72 [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &31 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &7 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&32 {slot: A, request: POST /refusal_leaks, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /refusal_leaks, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &28 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793404.792148, length: 0.5406277179718018}
          changes:
          - &15
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &16
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &17 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], "84e9cce0f04b43f6856005677a682c72"]]
          expired_keys: []
          ports: &18 [19017, 22549, 24427, 28743, 33185, 33297, 34429, 35697, 36687, 37157, 38007, 38883, 39739, 41373, 42001, 42045, 43193, 44181, 44205, 44367, 44753, 45881]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d68e73fe681d4622beb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd68e73fe681d4622bebd9610bc827dca', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d68e73fe681d4622beb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd68e73fe681d4622bebd9610bc827dca'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 343ee2a3d2624b21a8c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "343ee2a3d2624b21a8cb8e36bef3b41e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &41
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &51 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &52 {actor: B, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &42 [&56 {slot: B, request: POST /refusal_leaks, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &55 {slot: A, request: POST /refusal_leaks, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &43 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798793405.5009387, length: 0.4388542175292969}
          changes:
          - *15
          - *16
          - {table: *17, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], "343ee2a3d2624b21a8cb8e36bef3b41e"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dafb1efb8ded4c9abb3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dafb1efb8ded4c9abb3ecc9bca2a59e6', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - *22
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dafb1efb8ded4c9abb3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dafb1efb8ded4c9abb3ecc9bca2a59e6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 27136665f3194c528f7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "27136665f3194c528f775998a8e2172a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798793406.0323446, length: 0.5667169094085693}
          changes:
          - *15
          - *16
          - {table: *17, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], "27136665f3194c528f775998a8e2172a"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c890bd7f9f3e41bca79\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c890bd7f9f3e41bca796e6e9d6f03a39', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e2826280187642e8946\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e2826280187642e8946f183abdc34221', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *21
            - *22
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c890bd7f9f3e41bca79\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c890bd7f9f3e41bca796e6e9d6f03a39'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &47
            - *29
            - &50 [&61 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &53 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&54 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &48 [*32, {slot: B, request: POST /refusal_leaks, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &49 {A: *14, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793406.7279983, length: 0.376617431640625}
              changes:
              - *15
              - *16
              - {table: *17, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
        entries:
        - Reference:
            plan: *34
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ecc67223fd1548b4a4e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ecc67223fd1548b4a4ea57c353f76bf5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ecc67223fd1548b4a4e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ecc67223fd1548b4a4ea57c353f76bf5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4da211e8ee484e48b77\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4da211e8ee484e48b774d863911504d7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            events: *40
            trace: *41
            reached: 0
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1798793414.1498542, length: 0.5440025329589844}
              changes:
              - *15
              - *16
              - {table: *17, row: ["15", "1"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:item'], "4da211e8ee484e48b774d863911504d7"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *19, conditions: &44 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cc4f8915a4464832a97\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cc4f8915a4464832a970eb3f9178ce74', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cc4f8915a4464832a97\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cc4f8915a4464832a970eb3f9178ce74'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 63e2fe1716934a28b26\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "63e2fe1716934a28b2633aed8b5d4e5a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                events: *25
                trace: *26
                reached: 0
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793409.752462, length: 0.5361926555633545}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "63e2fe1716934a28b2633aed8b5d4e5a"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *44
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9909}], [{Expiring: 9895}]], [[{Expiring: 9886}], [{Expiring: 9877}]], [[{Expiring: 9866}], [{Expiring: 9852}]], [[{Expiring: 9845}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9948}], [{Expiring: 9937}]], [[{Expiring: 9934}], [{Expiring: 9934}]]]
            has_references: false
          - trial: {plan: *45, conditions: *44, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4a9c6b27792841f0bcb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a9c6b27792841f0bcb6170cbf376efc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2e59a133dc764825871\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2e59a133dc76482587140eadeb603df4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a9c6b27792841f0bcb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a9c6b27792841f0bcb6170cbf376efc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *46
                trace: *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798793410.3598187, length: 0.5521087646484375}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *44
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9763}], [{Expiring: 9747}]], [[{Expiring: 9697}], [{Expiring: 9679}]], [[{Expiring: 9677}], [{Expiring: 9667}]], [[{Expiring: 9664}], [{Expiring: 9654}]], [[{Expiring: 9628}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &57 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 30e55179b7364bd8a51\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "30e55179b7364bd8a51f6ad78495470f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 78ff8705992d469ea3d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "78ff8705992d469ea3d99044e854f19f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 78ff8705992d469ea3d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "78ff8705992d469ea3d99044e854f19f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *29
                - *50
                - [&62 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *53
                - [*54, 7]
                reached: 1
                exchanges: [*55, *56]
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798793410.9710636, length: 0.870511531829834}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2998}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9907}], [{Expiring: 9882}]], [[{Expiring: 9849}], [{Expiring: 9822}]], [[{Expiring: 9799}], [{Expiring: 9786}]], [[{Expiring: 9754}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &58 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d9b0dc494dd34758a0c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd9b0dc494dd34758a0c86d1dc60d5cee', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 694617d81a854054bec\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "694617d81a854054bec0722613702edd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d9b0dc494dd34758a0c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd9b0dc494dd34758a0c86d1dc60d5cee'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *59
                - *60
                - [*61, 4]
                - [*62, 5]
                - [*54, 3]
                - &65 [{id: *31, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &66 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793411.930738, length: 0.9485666751861572}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "694617d81a854054bec0722613702edd"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9853}], [{Expiring: 9825}]], [[{Expiring: 9804}], [{Expiring: 9797}]], [[Absent], [{Expiring: 2940}]], [[{Expiring: 9934}], [{Expiring: 9916}]], [[{Expiring: 9883}], [{Expiring: 9862}]], [[{Expiring: 9808}], [{Expiring: 9790}]], [[{Expiring: 9711}], [{Expiring: 9705}]]]
            has_references: false
          - trial: {plan: &63 {order: [A, B], pauses: [*30], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3f57bd84b29b4e4ab7f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3f57bd84b29b4e4ab7feb87359d2afb5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f28ee94d90344ac3b27\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f28ee94d90344ac3b27158207a75a418', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3f57bd84b29b4e4ab7f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3f57bd84b29b4e4ab7feb87359d2afb5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: &69 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace: &70
                - *29
                - *59
                - [*61, 3]
                - [*62, 4]
                - [*64, 2]
                - [*54, 5]
                - *65
                - *66
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793413.046986, length: 0.9390037059783936}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], f28ee94d90344ac3b27158207a75a418]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2980}]], [[{Expiring: 9879}], [{Expiring: 9853}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9904}], [{Expiring: 9894}]], [[{Expiring: 9851}], [{Expiring: 9834}]], [[{Expiring: 9804}], [{Expiring: 9794}]], [[{Expiring: 9770}], [{Expiring: 9767}]], [[{Expiring: 9727}], [{Expiring: 9716}]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*11, *8], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b76599b2116e4da8809\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b76599b2116e4da88097f5d46bd3c5e7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a558e07084b749778e6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a558e07084b749778e667bc24a52bf23', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b76599b2116e4da8809\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b76599b2116e4da88097f5d46bd3c5e7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *50
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [&73 {id: *31, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&74 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &75 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793414.8104753, length: 0.7141871452331543}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], a558e07084b749778e667bc24a52bf23]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9893}], [{Expiring: 9851}]], [[{Expiring: 9821}], [{Expiring: 9819}]], [[{Expiring: 9816}], [{Expiring: 9813}]], [[{Expiring: 9807}], [{Expiring: 9787}]], [[{Expiring: 9746}], [{Expiring: 9743}]], [[{Expiring: 9725}], [{Expiring: 9721}]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*30, *51], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7ba1e1099610481898e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7ba1e1099610481898eaa1606dc76550", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 183961a8c82f42eba86\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "183961a8c82f42eba86f05c0a7ab2e27", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7ba1e1099610481898e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7ba1e1099610481898eaa1606dc76550"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: *69
                trace: *70
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793415.6516423, length: 0.6256904602050781}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "183961a8c82f42eba86f05c0a7ab2e27"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9945}], [{Expiring: 9904}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9941}], [{Expiring: 9924}]], [[{Expiring: 9895}], [{Expiring: 9866}]], [[{Expiring: 9831}], [{Expiring: 9816}]], [[{Expiring: 9807}], [{Expiring: 9798}]], [[{Expiring: 9766}], [{Expiring: 9757}]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*31, *8], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a8532b9192bc438da9a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a8532b9192bc438da9a679e167495d44', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a8532b9192bc438da9a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a8532b9192bc438da9a679e167495d44'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 361115f46ddb4feea6d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "361115f46ddb4feea6d24a233bfb77b2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *59
                - *60
                - *72
                - [*61, 5]
                - [*73, 4]
                - [*74, 6]
                - *75
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793416.4784558, length: 0.9177453517913818}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "361115f46ddb4feea6d24a233bfb77b2"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9939}], [{Expiring: 9897}]], [[{Expiring: 9881}], [{Expiring: 9855}]], [[{Expiring: 9812}], [{Expiring: 9778}]], [[Absent], [{Expiring: 2981}]], [[{Expiring: 9870}], [{Expiring: 9845}]], [[{Expiring: 9816}], [{Expiring: 9804}]], [[{Expiring: 9795}], [{Expiring: 9783}]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*10, &76 [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 303, function: refusal_leaks, is_package: false}]], [*7, *76]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
