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
    progress: &73 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &30
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6c234d8a793a426e9b0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6c234d8a793a426e9b030a43861ab691", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM closings, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &3 {Sql: [[INSERT INTO closings VALUES ($1) ON CONFLICT DO NOTHING, ["'shipped'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6c234d8a793a426e9b0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6c234d8a793a426e9b030a43861ab691"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6706badc4c2b40da837\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6706badc4c2b40da837385d80b71c0b5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6706badc4c2b40da837\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6706badc4c2b40da837385d80b71c0b5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &23
        - &27 [{id: &9 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &10 {actor: A, label: 3548344852, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &49 [{id: &26 {actor: A, label: 713977781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &29 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &11 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &6 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &7 {actor: B, label: 3548344852, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &53 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &8 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &24 [&114 {slot: A, request: POST /close/shipped, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /close/shipped, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &25 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793715.7915037, length: 0.38353800773620605}
          changes: &14 [&126 {table: &74 {name: closings, columns: [{name: state, is_key: true, data_type: "", is_generated: false}], quoted: public.closings, is_view: false}, row: [shipped], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [13258, 15879, 20922, 24250, 33633, 34791, 35629, 37087, 37517, 37741, 39395, 39639, 42139, 42627, 42743, 43419, 43601, 44655, 45637, 46057, 46599, 46875]
          delay_queues: []
          has_unread_keys: false
      - plan: &75 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5b5dcfbe4007450f926\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5b5dcfbe4007450f9265d1d30b0f3fa0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &76 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5b5dcfbe4007450f926\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5b5dcfbe4007450f9265d1d30b0f3fa0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c73f2583821d4a0488b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c73f2583821d4a0488bd34163eacbe45', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &79 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c73f2583821d4a0488b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c73f2583821d4a0488bd34163eacbe45'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &81 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace: &82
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
          clock: {start: 1798793716.2813823, length: 0.5124342441558838}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 00903eecc3064da0a03\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "00903eecc3064da0a0337d46f5d8c2d7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 00903eecc3064da0a03\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "00903eecc3064da0a0337d46f5d8c2d7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9aea164ae681493181d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9aea164ae681493181d89525097b1f53", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9aea164ae681493181d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9aea164ae681493181d89525097b1f53"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798793711.2379417, length: 0.4581460952758789}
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
            plan: &54 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c1e75358849f4db0921\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c1e75358849f4db0921e3ae3078cdb12', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6e19c46b60194b62ae9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6e19c46b60194b62ae9b8bd1a37481e0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c1e75358849f4db0921\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c1e75358849f4db0921e3ae3078cdb12'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &86 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &87
            - *27
            - *28
            - &59 [&33 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &62 [&34 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &35 [&52 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &36 [&42 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *24
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793716.8804328, length: 0.31212568283081055}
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
          runs:
          - trial: &89 {plan: *16, conditions: &31 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6e23553fa4004081b79\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6e23553fa4004081b79e13860e585696", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6e23553fa4004081b79\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6e23553fa4004081b79e13860e585696"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item dc9982aea0334827879\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dc9982aea0334827879837b80910c15a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dc9982aea0334827879\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dc9982aea0334827879837b80910c15a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793733.287371, length: 0.9331135749816895}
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
                  states: [[[Absent], [{Expiring: 2988}]], [[{Expiring: 9787}], [{Expiring: 9755}]], [[{Expiring: 9723}], [{Expiring: 9660}]], [[{Expiring: 9646}], [{Expiring: 9642}]], [[{Expiring: 9631}], [Absent]], [[Absent], [{Expiring: 2989}]], [[{Expiring: 9819}], [{Expiring: 9797}]], [[{Expiring: 9762}], [{Expiring: 9730}]], [[{Expiring: 9723}], [Absent]]]
            has_references: false
          - trial: &90 {plan: &32 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *31, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1fc1756df6e44e49a83\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1fc1756df6e44e49a83c8176677f24f7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 26f68b073d414ad48d0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "26f68b073d414ad48d045dde6cd15957", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1fc1756df6e44e49a83\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1fc1756df6e44e49a83c8176677f24f7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &91 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &92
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
                  clock: {start: 1798793734.3232996, length: 0.41258740425109863}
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
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9838}], [{Expiring: 9822}]], [[{Expiring: 9804}], [{Expiring: 9796}]], [[{Expiring: 9776}], [{Expiring: 9743}]], [[{Expiring: 9732}], [{Expiring: 9701}]], [[{Expiring: 9667}], [Absent]]]
            has_references: false
          - trial: &93 {plan: *32, conditions: &46 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 99df193b03c74064bbc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99df193b03c74064bbc7a49681ecf35e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &94 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d0f6a27a95cf494cb80\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd0f6a27a95cf494cb80e6b24ecc9f2f0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &48 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &56 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &57 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d0f6a27a95cf494cb80\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd0f6a27a95cf494cb80e6b24ecc9f2f0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &58 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 99df193b03c74064bbc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "99df193b03c74064bbc7a49681ecf35e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &95 [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: &96
                - *27
                - *37
                - [&50 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&51 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&60 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&61 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *40
                - [&63 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - [*42, 8]
                reached: 1
                exchanges: &64 [*43, *44]
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798793734.8210506, length: 0.6472945213317871}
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
                  states: [[[Absent], [{Expiring: 2989}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9873}], [{Expiring: 9860}]], [[{Expiring: 9849}], [{Expiring: 9827}]], [[{Expiring: 9808}], [{Expiring: 9790}]], [[{Expiring: 9762}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &99 {plan: &47 {order: [A, B], pauses: [*29], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a9e863c0a18a4fae9ef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a9e863c0a18a4fae9ef01b795b90c02c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cda5b891fc0d43c296b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cda5b891fc0d43c296b32d0ec5043899', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - &66 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &55 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a9e863c0a18a4fae9ef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a9e863c0a18a4fae9ef01b795b90c02c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cda5b891fc0d43c296b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cda5b891fc0d43c296b32d0ec5043899'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &100 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &101
                - *27
                - *28
                - *49
                - &120 [*33, 4]
                - &121 [*50, 5]
                - &122 [*51, 6]
                - &123 [*52, 3]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *53, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793735.5535944, length: 0.5926635265350342}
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
                  states: [[[Absent], [{Expiring: 2975}]], [[{Expiring: 9896}], [{Expiring: 9877}]], [[{Expiring: 9870}], [{Expiring: 9853}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 9928}], [{Expiring: 9897}]], [[{Expiring: 9896}], [{Expiring: 9886}]], [[{Expiring: 9848}], [{Expiring: 9842}]], [[{Expiring: 9835}], [{Expiring: 9822}]], [[{Expiring: 9786}], [{Expiring: 9782}]], [[{Expiring: 9760}], [Absent]]]
            has_references: false
          - trial: &102 {plan: *54, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c4cc9a26f2fc4368a46\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c4cc9a26f2fc4368a469c0c6e0147f7d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8ea4d3a34a3c4b2f9cd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8ea4d3a34a3c4b2f9cd424bfaa4dc018", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *56
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ea4d3a34a3c4b2f9cd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ea4d3a34a3c4b2f9cd424bfaa4dc018"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c4cc9a26f2fc4368a46\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c4cc9a26f2fc4368a469c0c6e0147f7d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &104 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &105
                - *27
                - *28
                - *59
                - &67 [*50, 4]
                - [*51, 5]
                - [*60, 6]
                - [*61, 7]
                - *62
                - [*63, 8]
                - &124 [*42, 9]
                reached: 1
                exchanges: *64
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798793736.244463, length: 0.6441326141357422}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9868}], [{Expiring: 9845}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9916}], [{Expiring: 9907}]], [[{Expiring: 9886}], [{Expiring: 9875}]], [[{Expiring: 9859}], [{Expiring: 9851}]], [[{Expiring: 9834}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &107 {plan: &65 {order: [A, B], pauses: [*26, *38], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ec31579d10fc4d87bf2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ec31579d10fc4d87bf2da7cb2a3972ba', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d0b16c687f7c418084d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd0b16c687f7c418084d8895d1f58eab8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *66
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec31579d10fc4d87bf2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec31579d10fc4d87bf2da7cb2a3972ba'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d0b16c687f7c418084d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd0b16c687f7c418084d8895d1f58eab8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &109 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &110
                - *27
                - *28
                - *59
                - *67
                - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&70 {id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&71 {id: *53, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [&72 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793737.0019426, length: 0.8239810466766357}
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
                  states: [[[Absent], [{Expiring: 2972}]], [[{Expiring: 9833}], [{Expiring: 9816}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9812}], [{Expiring: 9771}]], [[{Expiring: 9767}], [{Expiring: 9749}]], [[{Expiring: 9735}], [{Expiring: 9711}]], [[{Expiring: 9690}], [{Expiring: 9655}]], [[{Expiring: 9624}], [{Expiring: 9610}]], [[{Expiring: 9609}], [{Expiring: 9607}]], [[{Expiring: 9596}], [Absent]]]
            has_references: false
          - trial: &111 {plan: &68 {order: [A, B], pauses: [*11, *7], swaps_workers: false}, conditions: *46, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item da112fd5ebd64d4ba6b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'da112fd5ebd64d4ba6b039b5180a9e83', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item da112fd5ebd64d4ba6b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'da112fd5ebd64d4ba6b039b5180a9e83'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 33d67ca6e73848f7834\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "33d67ca6e73848f783475972d97b6f6e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 33d67ca6e73848f7834\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "33d67ca6e73848f783475972d97b6f6e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &112 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: &113
                - *27
                - *28
                - *49
                - *69
                - [*33, 5]
                - [*70, 4]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [*71, 7]
                - [*72, 8]
                reached: 2
                exchanges: *24
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793737.9424443, length: 0.6902186870574951}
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
                  states: [[[Absent], [{Expiring: 2990}]], [[{Expiring: 9838}], [{Expiring: 9835}]], [[{Expiring: 9831}], [{Expiring: 9808}]], [[{Expiring: 9799}], [{Expiring: 9761}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9894}], [{Expiring: 9874}]], [[{Expiring: 9809}], [{Expiring: 9782}]], [[{Expiring: 9774}], [{Expiring: 9750}]], [[{Expiring: 9724}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*9, [{file: "/locklab/tests/check-app/locks/shop.py", line: 76, function: acquire, is_package: true}, {file: "/locklab/tests/check-app/locks/shop.py", line: 86, function: lease, is_package: true}, {file: "/locklab/tests/check-app/locks/shop.py", line: 388, function: close, is_package: true}]]]
            naming_table: []
        failure: null
  - operations: [[cancel, cancel], false]
    progress: *73
    background_tables: []
    evidence:
      serial: &88
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b974e4b20e57413eb5e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b974e4b20e57413eb5ec60664e35908f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - &84 {slot: A, statement: &77 {Sql: [[INSERT INTO closings VALUES ($1) ON CONFLICT DO NOTHING, ["'cancelled'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b974e4b20e57413eb5e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b974e4b20e57413eb5ec60664e35908f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1e67633785264330910\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1e6763378526433091090c8012a32f25", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1e67633785264330910\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1e6763378526433091090c8012a32f25"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: &85 [{slot: A, request: POST /close/cancelled, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &115 {slot: B, request: POST /close/cancelled, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798793722.604384, length: 0.6711399555206299}
          changes: &83 [&125 {table: *74, row: [cancelled], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *75
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6240dcace7ef4f64b6b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6240dcace7ef4f64b6b13be46baf9b79", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *76
        - &116 {slot: B, statement: *77, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *78
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6240dcace7ef4f64b6b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6240dcace7ef4f64b6b13be46baf9b79"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0fa6bbcb89ff4e06b90\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0fa6bbcb89ff4e06b9050d424e8f772e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *79
        - *80
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0fa6bbcb89ff4e06b90\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0fa6bbcb89ff4e06b9050d424e8f772e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *81
        trace: *82
        reached: 0
        exchanges: [&98 {slot: B, request: POST /close/cancelled, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &97 {slot: A, request: POST /close/cancelled, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: *45
        logs: {}
        state:
          clock: {start: 1798793723.407718, length: 0.8618812561035156}
          changes: *83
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e52cc3b28e054042a4f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e52cc3b28e054042a4f91ff19ad9d5fb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *84
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e52cc3b28e054042a4f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e52cc3b28e054042a4f91ff19ad9d5fb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c4d12a7b76b443a2bd0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c4d12a7b76b443a2bd050025c12fe872', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c4d12a7b76b443a2bd0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c4d12a7b76b443a2bd050025c12fe872'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: *85
        endings: *25
        logs: {}
        state:
          clock: {start: 1798793717.8540065, length: 0.6686105728149414}
          changes: *83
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
            plan: *54
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3ce5ca897614434e9dc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3ce5ca897614434e9dcef96506f09c89", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *84
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2e771ea40e224c66886\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2e771ea40e224c66886848811ddeb201", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3ce5ca897614434e9dc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3ce5ca897614434e9dcef96506f09c89"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *86
            trace: *87
            reached: 1
            exchanges: *85
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793724.4156702, length: 0.4141392707824707}
              changes: *83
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
        serial: *88
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: *89
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 614f97ff87674baca4a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "614f97ff87674baca4aa601846a6e818", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *84
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 614f97ff87674baca4a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "614f97ff87674baca4aa601846a6e818"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1b727e0a2d1c4a5db84\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1b727e0a2d1c4a5db8415f6a309c3042", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1b727e0a2d1c4a5db84\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1b727e0a2d1c4a5db8415f6a309c3042"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *85
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793738.8068519, length: 0.7398369312286377}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2979}]], [[{Expiring: 9916}], [{Expiring: 9902}]], [[{Expiring: 9892}], [{Expiring: 9880}]], [[{Expiring: 9863}], [{Expiring: 9848}]], [[{Expiring: 9831}], [Absent]], [[Absent], [{Expiring: 2973}]], [[{Expiring: 9868}], [{Expiring: 9829}]], [[{Expiring: 9803}], [{Expiring: 9787}]], [[{Expiring: 9763}], [Absent]]]
            has_references: false
          - trial: *90
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6b2c153ba1434446bc7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6b2c153ba1434446bc756001e610fea2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f64430d17db44a60805\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f64430d17db44a60805f6ccb0553c119', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *84
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6b2c153ba1434446bc7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6b2c153ba1434446bc756001e610fea2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *91
                trace: *92
                reached: 1
                exchanges: *85
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793739.6726906, length: 0.5600712299346924}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *31
                  states: [[[Absent], [{Expiring: 2961}]], [[{Expiring: 9850}], [{Expiring: 9836}]], [[{Expiring: 9776}], [{Expiring: 9765}]], [[{Expiring: 9720}], [{Expiring: 9697}]], [[{Expiring: 9668}], [{Expiring: 9656}]], [[{Expiring: 9619}], [Absent]]]
            has_references: false
          - trial: *93
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 02bed6a3f15848e881d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "02bed6a3f15848e881d931f44bf45f89", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *94
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ca4dc8b0f652477a9f4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ca4dc8b0f652477a9f43d89e49c29eba', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - &103 {slot: B, statement: *77, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ca4dc8b0f652477a9f4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ca4dc8b0f652477a9f43d89e49c29eba'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 02bed6a3f15848e881d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "02bed6a3f15848e881d931f44bf45f89"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *95
                trace: *96
                reached: 1
                exchanges: &106 [*97, *98]
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798793740.3244302, length: 0.6944947242736816}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9922}], [{Expiring: 9907}]], [[{Expiring: 9879}], [{Expiring: 9867}]], [[{Expiring: 9842}], [{Expiring: 9828}]], [[{Expiring: 9779}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *99
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ac1da5645ebb4331adf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ac1da5645ebb4331adf00e59e34f1f2b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *84
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d2de550072254765964\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd2de550072254765964bb6a685ac0868', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - &108 {slot: B, statement: *77, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ac1da5645ebb4331adf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ac1da5645ebb4331adf00e59e34f1f2b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d2de550072254765964\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd2de550072254765964bb6a685ac0868'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *100
                trace: *101
                reached: 1
                exchanges: *85
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793741.082037, length: 0.8304986953735352}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9890}], [{Expiring: 9866}]], [[{Expiring: 9849}], [{Expiring: 9839}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9918}], [{Expiring: 9886}]], [[{Expiring: 9874}], [{Expiring: 9845}]], [[{Expiring: 9785}], [{Expiring: 9768}]], [[{Expiring: 9729}], [{Expiring: 9659}]], [[{Expiring: 9614}], [{Expiring: 9600}]], [[{Expiring: 9571}], [Absent]]]
            has_references: false
          - trial: *102
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b85292e60e2e45f3bd2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b85292e60e2e45f3bd25b6d7070006f2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - {slot: A, statement: *77, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7f8f2d09a1ff4b3a8a8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7f8f2d09a1ff4b3a8a826823135c75e5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *103
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7f8f2d09a1ff4b3a8a8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7f8f2d09a1ff4b3a8a826823135c75e5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b85292e60e2e45f3bd2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b85292e60e2e45f3bd25b6d7070006f2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *104
                trace: *105
                reached: 1
                exchanges: *106
                endings: *45
                logs: {}
                state:
                  clock: {start: 1798793742.0072534, length: 0.4532597064971924}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2990}]], [[{Expiring: 9925}], [{Expiring: 9922}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9946}], [{Expiring: 9942}]], [[{Expiring: 9932}], [{Expiring: 9917}]], [[{Expiring: 9897}], [{Expiring: 9889}]], [[{Expiring: 9864}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *107
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6e61e34433034ee495e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6e61e34433034ee495e6c0721ef6591c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *84
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 046bb80c36c24f40ac0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "046bb80c36c24f40ac0dad61267eaf27", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *108
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6e61e34433034ee495e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6e61e34433034ee495e6c0721ef6591c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 046bb80c36c24f40ac0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "046bb80c36c24f40ac0dad61267eaf27"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *109
                trace: *110
                reached: 2
                exchanges: *85
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793742.536879, length: 0.6159913539886475}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9896}], [{Expiring: 9889}]], [[Absent], [{Expiring: 2960}]], [[{Expiring: 9876}], [{Expiring: 9848}]], [[{Expiring: 9840}], [{Expiring: 9825}]], [[{Expiring: 9803}], [{Expiring: 9797}]], [[{Expiring: 9785}], [{Expiring: 9776}]], [[{Expiring: 9735}], [{Expiring: 9726}]], [[{Expiring: 9708}], [{Expiring: 9698}]], [[{Expiring: 9683}], [Absent]]]
            has_references: false
          - trial: *111
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8bc882c1b17645d5ad5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8bc882c1b17645d5ad51d4ba864f5882", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *84
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8bc882c1b17645d5ad5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8bc882c1b17645d5ad51d4ba864f5882"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6265278b172341e5987\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6265278b172341e598788e5e9ca0790e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6265278b172341e5987\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6265278b172341e598788e5e9ca0790e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *112
                trace: *113
                reached: 2
                exchanges: *85
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793743.3053832, length: 0.6960723400115967}
                  changes: *83
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9868}], [{Expiring: 9860}]], [[{Expiring: 9846}], [{Expiring: 9827}]], [[{Expiring: 9799}], [{Expiring: 9788}]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9905}], [{Expiring: 9883}]], [[{Expiring: 9846}], [{Expiring: 9835}]], [[{Expiring: 9816}], [{Expiring: 9812}]], [[{Expiring: 9774}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: [[ship, cancel], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &118
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b9fe1679252d49f6bef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b9fe1679252d49f6bef7f8c0d8ebc446', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b9fe1679252d49f6bef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b9fe1679252d49f6bef7f8c0d8ebc446'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6ff71f4065e24f4bb6a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6ff71f4065e24f4bb6a9527982c8bc9b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6ff71f4065e24f4bb6a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6ff71f4065e24f4bb6a9527982c8bc9b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *22
        trace: *23
        reached: 0
        exchanges: &117 [*114, *115]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798793725.466156, length: 0.4880564212799072}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *75
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ae17419b4a5940168f3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae17419b4a5940168f3277936e5b9590', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *76
        - *116
        - *78
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae17419b4a5940168f3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae17419b4a5940168f3277936e5b9590'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9b43b844984941a49bb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9b43b844984941a49bb457f54212c5e7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *79
        - *80
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9b43b844984941a49bb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9b43b844984941a49bb457f54212c5e7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *81
        trace: *82
        reached: 0
        exchanges: [*98, *43]
        endings: *45
        logs: {}
        state:
          clock: {start: 1798793726.1194243, length: 0.4010941982269287}
          changes: *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &119
        Reference:
          plan: *16
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 889426071f0441aab58\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "889426071f0441aab58449aee686c049", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          - *19
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 889426071f0441aab58\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "889426071f0441aab58449aee686c049"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a0f19af42294401b9cb\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a0f19af42294401b9cb86288916ded0f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a0f19af42294401b9cb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a0f19af42294401b9cb86288916ded0f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: *117
          endings: *25
          logs: {}
          state:
            clock: {start: 1798793727.002641, length: 0.468414306640625}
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
            plan: *54
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ce179c649d1b4267a75\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ce179c649d1b4267a75c08a2467585ba', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 18ac1e3375da4bea918\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "18ac1e3375da4bea918984991bafff49", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ce179c649d1b4267a75\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ce179c649d1b4267a75c08a2467585ba'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *86
            trace: *87
            reached: 1
            exchanges: *117
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793726.6442957, length: 0.2786695957183838}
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
        serial: *118
        order_varies: false
        entries:
        - *119
        - Reference:
            plan: *16
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a9e219d2ca9f40df859\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a9e219d2ca9f40df859873f666c4a2f7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a9e219d2ca9f40df859\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a9e219d2ca9f40df859873f666c4a2f7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a5900ee578a7425f839\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a5900ee578a7425f839a975db7b4c340', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *21
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a5900ee578a7425f839\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a5900ee578a7425f839a975db7b4c340'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *22
            trace: *23
            reached: 0
            exchanges: *117
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793746.2312996, length: 0.32549285888671875}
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
          - trial: *89
            run:
              Ok:
                plan: *16
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9df5a7584c1644cc917\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9df5a7584c1644cc917751084408a095", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9df5a7584c1644cc917\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9df5a7584c1644cc917751084408a095"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2ccd21e97b7b41de976\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2ccd21e97b7b41de976e5f23589a6474", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *21
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2ccd21e97b7b41de976\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2ccd21e97b7b41de976e5f23589a6474"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *22
                trace: *23
                reached: 0
                exchanges: *117
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793744.2425525, length: 0.9221606254577637}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9857}], [{Expiring: 9825}]], [[{Expiring: 9778}], [{Expiring: 9751}]], [[{Expiring: 9741}], [{Expiring: 9719}]], [[{Expiring: 9689}], [Absent]], [[Absent], [{Expiring: 2978}]], [[{Expiring: 9836}], [{Expiring: 9821}]], [[{Expiring: 9805}], [{Expiring: 9794}]], [[{Expiring: 9774}], [Absent]]]
            has_references: false
          - trial: *99
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 359230c8f46d432dac1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "359230c8f46d432dac149991949ecc1b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ab14198604644917b89\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ab14198604644917b89b59c9c7f3251d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *103
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ab14198604644917b89\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ab14198604644917b89b59c9c7f3251d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 359230c8f46d432dac1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "359230c8f46d432dac149991949ecc1b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace: &128
                - *27
                - *28
                - *49
                - *120
                - *121
                - *122
                - [*60, 7]
                - [*61, 8]
                - *123
                - *124
                reached: 1
                exchanges: &129 [*114, *98]
                endings: &130 {A: *13, B: *13}
                logs: {}
                state:
                  clock: {start: 1798793745.2741373, length: 0.8770761489868164}
                  changes: &131 [*125, *126]
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9859}], [{Expiring: 9831}]], [[{Expiring: 9806}], [{Expiring: 9783}]], [[Absent], [{Expiring: 2972}]], [[{Expiring: 9911}], [{Expiring: 9866}]], [[{Expiring: 9855}], [{Expiring: 9815}]], [[{Expiring: 9803}], [{Expiring: 9748}]], [[{Expiring: 9709}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *47, conditions: *31, is_replay: false}
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ec3727b116954c48aa9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ec3727b116954c48aa95667fa437aceb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e313a4f4f80540a3931\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e313a4f4f80540a39315f228210ee4b5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec3727b116954c48aa9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec3727b116954c48aa95667fa437aceb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
                trace:
                - *27
                - *28
                - *49
                - *120
                - *123
                - *36
                reached: 1
                exchanges: *117
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798793746.687719, length: 0.38907313346862793}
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
                  states: [[[Absent], [{Expiring: 2985}]], [[{Expiring: 9929}], [{Expiring: 9921}]], [[{Expiring: 9912}], [{Expiring: 9897}]], [[{Expiring: 9863}], [{Expiring: 9831}]], [[{Expiring: 9796}], [{Expiring: 9779}]], [[{Expiring: 9748}], [Absent]]]
            has_references: false
          - trial: {plan: *47, conditions: *46, is_replay: true}
            run:
              Ok:
                plan: *47
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 43ca1356fd474062929\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "43ca1356fd4740629299b3afca1adeca", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9838ec8d5c1e4b0e8a3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9838ec8d5c1e4b0e8a3d1ea74cb44a78", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *48
                - *103
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9838ec8d5c1e4b0e8a3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9838ec8d5c1e4b0e8a3d1ea74cb44a78"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 43ca1356fd474062929\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "43ca1356fd4740629299b3afca1adeca"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *127
                trace: *128
                reached: 1
                exchanges: *129
                endings: *130
                logs: {}
                state:
                  clock: {start: 1798793747.1352048, length: 0.6258983612060547}
                  changes: *131
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *46
                  states: [[[Absent], [{Expiring: 2986}]], [[{Expiring: 9865}], [{Expiring: 9859}]], [[{Expiring: 9845}], [{Expiring: 9830}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9910}], [{Expiring: 9906}]], [[{Expiring: 9893}], [{Expiring: 9884}]], [[{Expiring: 9871}], [{Expiring: 9865}]], [[{Expiring: 9846}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
        sources: {"1": {was_tried: true, traces: [[*26, [{file: "/locklab/tests/check-app/locks/shop.py", line: 391, function: close, is_package: true}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
