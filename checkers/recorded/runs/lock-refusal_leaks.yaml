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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 15e8ad3384604e2b901\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "15e8ad3384604e2b90119909c747afab", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15e8ad3384604e2b901\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15e8ad3384604e2b90119909c747afab"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f62e58243f2f475ab49\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f62e58243f2f475ab49daa77583dea49', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &29 [{id: &10 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: &11 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &30 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &31 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &7 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&32 {slot: A, request: POST /refusal_leaks, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /refusal_leaks, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &28 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831534.678102, length: 0.27234935760498047}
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
          keys: [[[0, !bytes 'shop:item'], f62e58243f2f475ab49daa77583dea49]]
          expired_keys: []
          ports: &18 [16844, 17316, 19583, 20746, 33643, 34065, 34113, 34347, 35453, 36149, 36283, 36709, 37059, 37121, 37387, 38613, 41999, 42183, 44037, 44673, 46011, 46835]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3368e9af1f14422b846\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3368e9af1f14422b84607d1770aa5fd3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3368e9af1f14422b846\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3368e9af1f14422b84607d1770aa5fd3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b5be78171a914ef49d4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b5be78171a914ef49d48aaea4eb39bb4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831534.9891865, length: 0.3015565872192383}
          changes:
          - *15
          - *16
          - {table: *17, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], b5be78171a914ef49d48aaea4eb39bb4]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 393fb6182f0c41a38a4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "393fb6182f0c41a38a42f46f8b2e727b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - *22
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 393fb6182f0c41a38a4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "393fb6182f0c41a38a42f46f8b2e727b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a968c8b13b564cceba1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a968c8b13b564cceba174a2d299f3856', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798831535.332583, length: 0.30169010162353516}
          changes:
          - *15
          - *16
          - {table: *17, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], a968c8b13b564cceba174a2d299f3856]]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7ae3d7f6959f4f91893\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7ae3d7f6959f4f9189326bf4cfa09506", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 327282dfcc954992abe\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "327282dfcc954992abe6febc4744880e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *21
            - *22
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7ae3d7f6959f4f91893\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7ae3d7f6959f4f9189326bf4cfa09506"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &47
            - *29
            - &50 [&62 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &53 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&66 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&54 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &48 [*32, {slot: B, request: POST /refusal_leaks, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &49 {A: *14, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831535.6909094, length: 0.39043593406677246}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 60e3d7e92c6446788d8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "60e3d7e92c6446788d889f52c88d2555", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 60e3d7e92c6446788d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "60e3d7e92c6446788d889f52c88d2555"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0aae6bc0023b4cfd98f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0aae6bc0023b4cfd98fbfdf6df7c5763", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            events: *40
            trace: *41
            reached: 0
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831539.5884814, length: 0.25223803520202637}
              changes:
              - *15
              - *16
              - {table: *17, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:item'], "0aae6bc0023b4cfd98fbfdf6df7c5763"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *19, conditions: &44 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item eb10e094de544c32852\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eb10e094de544c32852e647da4d22872', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eb10e094de544c32852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eb10e094de544c32852e647da4d22872'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c84a117ded514a75bf8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c84a117ded514a75bf83a6aba7540718', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                events: *25
                trace: *26
                reached: 0
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831537.7152123, length: 0.4176137447357178}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], c84a117ded514a75bf83a6aba7540718]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *44
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9922}], [{Expiring: 9908}]], [[{Expiring: 9901}], [{Expiring: 9898}]], [[{Expiring: 9894}], [{Expiring: 9892}]], [[{Expiring: 9876}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9950}], [{Expiring: 9948}]], [[{Expiring: 9945}], [{Expiring: 9945}]]]
            has_references: false
          - trial: {plan: *45, conditions: *44, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 27cce15b556a4307a87\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "27cce15b556a4307a875ae58b1305b59", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3d12360d188b4cce826\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3d12360d188b4cce826171d65791c2e5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 27cce15b556a4307a87\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "27cce15b556a4307a875ae58b1305b59"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *46
                trace: *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798831538.1605592, length: 0.2521994113922119}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9904}], [{Expiring: 9903}]], [[{Expiring: 9897}], [{Expiring: 9886}]], [[{Expiring: 9865}], [{Expiring: 9860}]], [[{Expiring: 9850}], [{Expiring: 9849}]], [[{Expiring: 9839}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &57 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item df650eb5b31a4b4c85c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'df650eb5b31a4b4c85c3382f8512378b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1c1374e7d1964e76a64\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1c1374e7d1964e76a64c70272bd18806", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1c1374e7d1964e76a64\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1c1374e7d1964e76a64c70272bd18806"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *29
                - *50
                - [&64 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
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
                  clock: {start: 1798831538.4363139, length: 0.23606634140014648}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9969}], [{Expiring: 9960}]], [[{Expiring: 9959}], [{Expiring: 9957}]], [[{Expiring: 9954}], [{Expiring: 9953}]], [[{Expiring: 9949}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &58 {order: [A, B], pauses: [*31, *8], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ea7e4e08428948f6ab1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ea7e4e08428948f6ab16ab4baece4cbd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ea7e4e08428948f6ab1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ea7e4e08428948f6ab16ab4baece4cbd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9c3c02844aeb4a649d1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9c3c02844aeb4a649d11a1f2043ff7b6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *59
                - *60
                - *61
                - [*62, 5]
                - [&70 {id: *31, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [&71 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &72 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831538.688768, length: 0.1360340118408203}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "9c3c02844aeb4a649d11a1f2043ff7b6"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9971}], [{Expiring: 9966}]], [[{Expiring: 9965}], [{Expiring: 9964}]], [[{Expiring: 9964}], [{Expiring: 9963}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9978}], [{Expiring: 9977}]], [[{Expiring: 9972}], [{Expiring: 9970}]], [[{Expiring: 9969}], [{Expiring: 9969}]]]
            has_references: false
          - trial: {plan: &63 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9e68a900dca347b9be3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9e68a900dca347b9be3c65cfd8d4bb7e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d46b156ffbec4254aac\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd46b156ffbec4254aacfaf55bd1a28eb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9e68a900dca347b9be3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9e68a900dca347b9be3c65cfd8d4bb7e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *59
                - *60
                - [*62, 4]
                - [*64, 5]
                - [*54, 3]
                - &67 [{id: *31, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &68 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831538.8751886, length: 0.3164689540863037}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], d46b156ffbec4254aacfaf55bd1a28eb]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9980}], [{Expiring: 9975}]], [[{Expiring: 9974}], [{Expiring: 9973}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9908}], [{Expiring: 9896}]], [[{Expiring: 9870}], [{Expiring: 9864}]], [[{Expiring: 9848}], [{Expiring: 9841}]], [[{Expiring: 9816}], [{Expiring: 9808}]]]
            has_references: false
          - trial: {plan: &65 {order: [A, B], pauses: [*30], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 611d0629f4574de5837\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "611d0629f4574de5837ebebadc62f33c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c0f60b3cf9b04f2a9a6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c0f60b3cf9b04f2a9a650d31e9285c5f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 611d0629f4574de5837\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "611d0629f4574de5837ebebadc62f33c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: &74 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace: &75
                - *29
                - *59
                - [*62, 3]
                - [*64, 4]
                - [*66, 2]
                - [*54, 5]
                - *67
                - *68
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831539.2258217, length: 0.31600189208984375}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], c0f60b3cf9b04f2a9a650d31e9285c5f]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9947}], [{Expiring: 9937}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9958}], [{Expiring: 9952}]], [[{Expiring: 9940}], [{Expiring: 9935}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9912}], [{Expiring: 9909}]], [[{Expiring: 9886}], [{Expiring: 9885}]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*11, *8], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 39c3af39a74a40a0a59\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "39c3af39a74a40a0a59017656bdc8bc1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 70e519df8d9f4ca9b82\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "70e519df8d9f4ca9b821e594beed1d8b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 39c3af39a74a40a0a59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "39c3af39a74a40a0a59017656bdc8bc1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
                trace:
                - *29
                - *50
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [*70, 6]
                - [*71, 3]
                - *72
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831539.8764427, length: 0.2865605354309082}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "70e519df8d9f4ca9b821e594beed1d8b"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9955}], [{Expiring: 9945}]], [[{Expiring: 9944}], [{Expiring: 9936}]], [[{Expiring: 9933}], [{Expiring: 9928}]], [[{Expiring: 9922}], [{Expiring: 9920}]], [[{Expiring: 9912}], [{Expiring: 9910}]], [[{Expiring: 9908}], [{Expiring: 9908}]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*30, *51], swaps_workers: false}, conditions: *57, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 391935034f824f92a03\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "391935034f824f92a036d4e9e70127a5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2b84e208fa1e467da83\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2b84e208fa1e467da832c85914c2c7cd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 391935034f824f92a03\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "391935034f824f92a036d4e9e70127a5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *24
                events: *74
                trace: *75
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831540.1932182, length: 0.21412396430969238}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:item'], "2b84e208fa1e467da832c85914c2c7cd"]]
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *57
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9959}], [{Expiring: 9950}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9975}], [{Expiring: 9970}]], [[{Expiring: 9957}], [{Expiring: 9950}]], [[{Expiring: 9939}], [{Expiring: 9934}]], [[{Expiring: 9933}], [{Expiring: 9932}]], [[{Expiring: 9921}], [{Expiring: 9920}]]]
            has_references: false
          - trial: {plan: *45, conditions: &76 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 527c375402ba4b6586f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "527c375402ba4b6586f09cc8ba0f9b02", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d76ca355c8934a10b9e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd76ca355c8934a10b9ef622f6ed0b998', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 527c375402ba4b6586f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "527c375402ba4b6586f09cc8ba0f9b02"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *46
                trace: *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798831540.5636744, length: 0.24164581298828125}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15989}], [{Expiring: 15988}]], [[{Expiring: 15980}], [{Expiring: 15973}]], [[{Expiring: 15971}], [{Expiring: 15970}]], [[{Expiring: 15968}], [{Expiring: 15968}]], [[{Expiring: 15960}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &77 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4ae4267b1ff443638b7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4ae4267b1ff443638b7a7dcd8c39d7d2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 98a746d562454870a2f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "98a746d562454870a2feb6ba937e2e35", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ae4267b1ff443638b7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ae4267b1ff443638b7a7dcd8c39d7d2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *46
                trace: *47
                reached: 1
                exchanges: &78 [*32, {slot: B, request: POST /refusal_leaks, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &79 {A: *14, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:25:40,996] ERROR in app: Exception on /refusal_leaks [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 303, in refusal_leaks\n    token = acquire()\n            ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:25:41] \"\e[35m\e[1mPOST /refusal_leaks HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831540.8515131, length: 0.40917325019836426}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *77
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15989}], [{Expiring: 15987}]], [[{Expiring: 15923}], [{Expiring: 15915}]], [[{Expiring: 15913}], [{Expiring: 15912}]], [[{Expiring: 15909}], [{Expiring: 15907}]], [[{Expiring: 15895}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &80 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 78c49e51f0c144eaa02\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "78c49e51f0c144eaa02488287a65650b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8f7cba1e092343f0821\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8f7cba1e092343f0821330dd3782dbee", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 78c49e51f0c144eaa02\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "78c49e51f0c144eaa02488287a65650b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *46
                trace: *47
                reached: 1
                exchanges: *78
                endings: *79
                logs:
                  B: "[2027-01-01 19:25:41,503] ERROR in app: Exception on /refusal_leaks [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 303, in refusal_leaks\n    token = acquire()\n            ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:25:41] \"\e[35m\e[1mPOST /refusal_leaks HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831541.3188527, length: 0.40730881690979004}
                  changes:
                  - *15
                  - *16
                  - {table: *17, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *80
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 15989}], [{Expiring: 15989}]], [[{Expiring: 15978}], [{Expiring: 15967}]], [[{Expiring: 15963}], [{Expiring: 15959}]], [[{Expiring: 15955}], [{Expiring: 15952}]], [[{Expiring: 15943}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*10, &81 [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 303, function: refusal_leaks, is_package: false}]], [*7, *81]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
