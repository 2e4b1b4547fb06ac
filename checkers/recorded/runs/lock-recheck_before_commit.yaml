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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [8, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &41
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 56f50da78fc74c539d8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "56f50da78fc74c539d8c57c037842e12", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1 FOR UPDATE, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Redis: {name: GET, text: 'GET shop:item', arguments: [!bytes 'shop:item'], keys: [[GET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "56f50da78fc74c539d8\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 56f50da78fc74c539d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "56f50da78fc74c539d8c57c037842e12"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7ecb760f00864954bfd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7ecb760f00864954bfd67edfdb717617", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7ecb760f00864954bfd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7ecb760f00864954bfd67edfdb717617"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &32
        - &36 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &15 {actor: A, label: 4272199079, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [{id: &35 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &75 [{id: &38 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [{id: &39 {actor: A, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &77 [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &17 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 4272199079, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &33 [&40 {slot: A, request: POST /recheck_before_commit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /recheck_before_commit, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &34 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831436.096677, length: 0.4526996612548828}
          changes:
          - &20
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &21
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &22 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [17393, 18971, 25460, 27222, 33615, 33643, 35907, 35951, 37403, 39285, 39563, 40711, 40931, 42879, 43713, 44621, 45431, 45453, 45625, 45709, 45839, 46639]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f2a18d50318f4284a22\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f2a18d50318f4284a22a9a671ea5da1c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f2a18d50318f4284a22\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f2a18d50318f4284a22\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f2a18d50318f4284a22a9a671ea5da1c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fd5fd0c7d5ff44df906\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fd5fd0c7d5ff44df906374b7736a89eb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fd5fd0c7d5ff44df906\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fd5fd0c7d5ff44df906374b7736a89eb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace: &50
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &64 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &65 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &66 {actor: B, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &51 [&71 {slot: B, request: POST /recheck_before_commit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &70 {slot: A, request: POST /recheck_before_commit, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &52 {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1798831436.5987656, length: 0.4219543933868408}
          changes:
          - *20
          - *21
          - {table: *22, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b7b938f09a5e409fb87\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b7b938f09a5e409fb8768c65593414f0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - *27
        - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "b7b938f09a5e409fb87\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b7b938f09a5e409fb87\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b7b938f09a5e409fb8768c65593414f0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4a623bdb9a234cf08e6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a623bdb9a234cf08e640dff5b1dee1d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a623bdb9a234cf08e6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a623bdb9a234cf08e640dff5b1dee1d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *34
        logs: {}
        state:
          clock: {start: 1798831437.1174452, length: 0.38972020149230957}
          changes:
          - *20
          - *21
          - {table: *22, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &90 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4acc6906cbf04de3a63\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4acc6906cbf04de3a639dbf5185cb05e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bb19600dcbf447c69e7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bb19600dcbf447c69e730118acb1c7fe', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4acc6906cbf04de3a63\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4acc6906cbf04de3a63\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4acc6906cbf04de3a639dbf5185cb05e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &110 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &111
            - *36
            - *37
            - &92 [&55 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &93 [&56 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &57 [&84 {id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &58 [&85 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &59 [&68 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &60 [&69 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &61 [*40, {slot: B, request: POST /recheck_before_commit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &62 {A: *19, B: &89 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831437.5689998, length: 0.33971214294433594}
              changes:
              - *20
              - *21
              - {table: *22, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
        serial: *41
        order_varies: false
        entries:
        - Reference:
            plan: *42
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0c0d8a6f2062438eb89\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0c0d8a6f2062438eb89de0235c004ce5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - *45
            - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0c0d8a6f2062438eb89\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0c0d8a6f2062438eb89\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0c0d8a6f2062438eb89de0235c004ce5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8f78d19efe6f475c969\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8f78d19efe6f475c969294f8b632c629", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8f78d19efe6f475c969\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8f78d19efe6f475c969294f8b632c629"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *49
            trace: *50
            reached: 0
            exchanges: *51
            endings: *52
            logs: {}
            state:
              clock: {start: 1798831442.7444634, length: 0.35163044929504395}
              changes:
              - *20
              - *21
              - {table: *22, row: ["17", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *24, conditions: &53 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1d111caef2984a6fb81\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d111caef2984a6fb81665fc987c673c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1d111caef2984a6fb81\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1d111caef2984a6fb81\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1d111caef2984a6fb81665fc987c673c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5d054a8a78f648e691a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5d054a8a78f648e691ae511fdfac82bf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5d054a8a78f648e691a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5d054a8a78f648e691ae511fdfac82bf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *31
                trace: *32
                reached: 0
                exchanges: *33
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831439.565302, length: 0.39359498023986816}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9951}], [{Expiring: 9949}]], [[{Expiring: 9945}], [{Expiring: 9938}]], [[{Expiring: 9932}], [{Expiring: 9931}]], [[{Expiring: 9929}], [{Expiring: 9929}]], [[{Expiring: 9921}], [{Expiring: 9920}]], [[{Expiring: 9897}], [Absent]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9934}], [{Expiring: 9929}]], [[{Expiring: 9922}], [{Expiring: 9921}]], [[{Expiring: 9908}], [Absent]]]
            has_references: false
          - trial: {plan: &54 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *53, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 56eb495189c0475bbf6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "56eb495189c0475bbf67260fa7942287", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 565f8a40df3a418a85e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "565f8a40df3a418a85eaca3a25da7084", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "56eb495189c0475bbf6\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 56eb495189c0475bbf6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "56eb495189c0475bbf67260fa7942287"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *36
                - &63 [*55, 2]
                - &67 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*56, 3]
                - *57
                - *58
                - *59
                - *60
                reached: 1
                exchanges: *61
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798831440.001418, length: 0.3556957244873047}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9868}], [{Expiring: 9854}]], [[{Expiring: 9833}], [{Expiring: 9830}]], [[{Expiring: 9829}], [{Expiring: 9824}]], [[{Expiring: 9819}], [{Expiring: 9804}]], [[{Expiring: 9800}], [{Expiring: 9794}]], [[{Expiring: 9788}], [{Expiring: 9781}]], [[{Expiring: 9776}], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: &72 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3ce5f111c92142a091a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3ce5f111c92142a091a68726a4c156e5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 66c54d81bf82409bbe3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "66c54d81bf82409bbe3b78dfd9f20601", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &81 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &82 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &83 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "66c54d81bf82409bbe3\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 66c54d81bf82409bbe3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "66c54d81bf82409bbe3b78dfd9f20601"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3ce5f111c92142a091a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3ce5f111c92142a091a68726a4c156e5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *36
                - *63
                - [&79 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *67
                - [*68, 9]
                - [*69, 10]
                reached: 1
                exchanges: [*70, *71]
                endings: *52
                logs: {}
                state:
                  clock: {start: 1798831440.4119773, length: 0.6490097045898438}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 2996}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9887}], [{Expiring: 9884}]], [[{Expiring: 9870}], [{Expiring: 9845}]], [[{Expiring: 9843}], [{Expiring: 9840}]], [[{Expiring: 9835}], [{Expiring: 9828}]], [[{Expiring: 9819}], [{Expiring: 9815}]], [[{Expiring: 9800}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*17, *11], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 94e2c5dbaaf043feb7c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "94e2c5dbaaf043feb7c124a7f8412d3b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "94e2c5dbaaf043feb7c\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 94e2c5dbaaf043feb7c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "94e2c5dbaaf043feb7c124a7f8412d3b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b2a0257050042aa912\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3b2a0257050042aa9122e48060ef059b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3b2a0257050042aa912\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3b2a0257050042aa9122e48060ef059b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *37
                - *74
                - *75
                - *76
                - *77
                - [*55, 7]
                - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [&108 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [&109 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *33
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831441.134518, length: 0.3447690010070801}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9963}], [{Expiring: 9956}]], [[{Expiring: 9953}], [{Expiring: 9941}]], [[{Expiring: 9936}], [{Expiring: 9932}]], [[{Expiring: 9928}], [{Expiring: 9925}]], [[{Expiring: 9921}], [{Expiring: 9917}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9944}], [{Expiring: 9944}]], [[{Expiring: 9931}], [{Expiring: 9929}]], [[{Expiring: 9922}], [{Expiring: 9922}]], [[{Expiring: 9910}], [Absent]]]
            has_references: false
          - trial: {plan: &78 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e860ffdeb23a4fa7bc3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e860ffdeb23a4fa7bc3147a06456b446', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e860ffdeb23a4fa7bc3\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 12100ef5b20644f29fa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "12100ef5b20644f29fa266e65ee7c785", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e860ffdeb23a4fa7bc3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e860ffdeb23a4fa7bc3147a06456b446'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 12100ef5b20644f29fa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "12100ef5b20644f29fa266e65ee7c785"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *37
                - *74
                - *75
                - *76
                - [*55, 6]
                - [*79, 7]
                - [*68, 5]
                - &86 [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [&87 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [&88 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                reached: 1
                exchanges: *33
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831441.5047276, length: 0.6385667324066162}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9923}], [{Expiring: 9914}]], [[{Expiring: 9898}], [{Expiring: 9886}]], [[{Expiring: 9880}], [{Expiring: 9878}]], [[{Expiring: 9873}], [{Expiring: 9873}]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9895}], [{Expiring: 9876}]], [[{Expiring: 9828}], [{Expiring: 9823}]], [[{Expiring: 9808}], [{Expiring: 9792}]], &103 [[{Expiring: 9768}], [{Expiring: 9764}]], [[{Expiring: 9756}], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*38], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8976ecfa86a147e9a38\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8976ecfa86a147e9a386193536a8be40", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 681edd439d804de38f4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "681edd439d804de38f49e33035bda335", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *81
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "681edd439d804de38f4\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &91 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8976ecfa86a147e9a38\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8976ecfa86a147e9a386193536a8be40"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *82
                - *83
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "681edd439d804de38f4\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 681edd439d804de38f4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "681edd439d804de38f49e33035bda335"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - *37
                - *74
                - &105 [*55, 4]
                - &106 [*79, 5]
                - &107 [*84, 3]
                - &94 [*85, 6]
                - &95 [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - *86
                - &96 [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - &97 [{id: *65, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - &98 [{id: *66, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - &99 [*87, 12]
                - &100 [*88, 13]
                reached: 1
                exchanges: &101 [{slot: A, request: POST /recheck_before_commit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *71]
                endings: &102 {A: *89, B: *19}
                logs: {}
                state:
                  clock: {start: 1798831442.1777177, length: 0.4947834014892578}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9955}], [{Expiring: 9953}]]
                  - [[{Expiring: 9952}], [{Expiring: 9947}]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9957}], [{Expiring: 9942}]]
                  - [[{Expiring: 9920}], [{Expiring: 9898}]]
                  - [[{Expiring: 9881}], [{Expiring: 9876}]]
                  - [[{Expiring: 9858}], [{Expiring: 9853}]]
                  - [[{Expiring: 9844}], [{Expiring: 9829}]]
                  - [[{Expiring: 9805}], [{Expiring: 9792}]]
                  - [[{Expiring: 9786}], [{Expiring: 9778}]]
                  - [[{Expiring: 9757}], [{Expiring: 9749}]]
                  - [[{Expiring: 9741}], [{Expiring: 9730}]]
                  - [[{Expiring: 9725}], [Absent]]
            has_references: true
          - trial: {plan: *90, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bc5b7a36ed5342fc8a1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bc5b7a36ed5342fc8a1e1d9928f30de8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ace29009ad384eec90f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ace29009ad384eec90f3586db02b740c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *81
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "ace29009ad384eec90f\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *91
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bc5b7a36ed5342fc8a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bc5b7a36ed5342fc8a1e1d9928f30de8'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *82
                - *83
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "ace29009ad384eec90f\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ace29009ad384eec90f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ace29009ad384eec90f3586db02b740c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - *37
                - *92
                - [*79, 4]
                - *93
                - [*84, 5]
                - *94
                - *95
                - *86
                - *96
                - *97
                - *98
                - *99
                - *100
                reached: 1
                exchanges: *101
                endings: *102
                logs: {}
                state:
                  clock: {start: 1798831443.1663237, length: 0.5429484844207764}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9926}], [{Expiring: 9921}]]
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9932}], [{Expiring: 9916}]]
                  - [[{Expiring: 9893}], [{Expiring: 9877}]]
                  - [[{Expiring: 9860}], [{Expiring: 9851}]]
                  - [[{Expiring: 9839}], [{Expiring: 9832}]]
                  - [[{Expiring: 9796}], [{Expiring: 9792}]]
                  - [[{Expiring: 9785}], [{Expiring: 9775}]]
                  - *103
                  - [[{Expiring: 9753}], [{Expiring: 9737}]]
                  - [[{Expiring: 9729}], [{Expiring: 9724}]]
                  - [[{Expiring: 9712}], [{Expiring: 9696}]]
                  - [[{Expiring: 9685}], [Absent]]
            has_references: false
          - trial: {plan: &104 {order: [A, B], pauses: [*38, *65], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *104
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ec2b998683bb48479f7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ec2b998683bb48479f74870d7414481b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4028337fbd094931b5f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4028337fbd094931b5f3a077320beadc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *81
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4028337fbd094931b5f\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *91
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec2b998683bb48479f7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec2b998683bb48479f74870d7414481b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *82
                - *83
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4028337fbd094931b5f\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4028337fbd094931b5f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4028337fbd094931b5f3a077320beadc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Paused: 10}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - *37
                - *74
                - *105
                - *106
                - *107
                - *94
                - *95
                - *86
                - *96
                - [{id: *65, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *66, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [*108, 12]
                - [*109, 13]
                reached: 2
                exchanges: *101
                endings: *102
                logs: {}
                state:
                  clock: {start: 1798831443.7596478, length: 0.49230051040649414}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9942}], [{Expiring: 9926}]]
                  - [[{Expiring: 9922}], [{Expiring: 9914}]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9943}], [{Expiring: 9938}]]
                  - [[{Expiring: 9922}], [{Expiring: 9910}]]
                  - [[{Expiring: 9896}], [{Expiring: 9890}]]
                  - [[{Expiring: 9878}], [{Expiring: 9875}]]
                  - [[{Expiring: 9862}], [{Expiring: 9861}]]
                  - [[{Expiring: 9833}], [{Expiring: 9826}]]
                  - [[{Expiring: 9819}], [{Expiring: 9810}]]
                  - [[{Expiring: 9809}], [{Expiring: 9809}]]
                  - [[{Expiring: 9799}], [{Expiring: 9790}]]
                  - [[{Expiring: 9783}], [Absent]]
            has_references: false
          - trial: {plan: *90, conditions: &112 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 443ca25a59a24f7e8e7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "443ca25a59a24f7e8e7bb991514c5aab", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8c13244af7ff4b479ab\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8c13244af7ff4b479abeaec5f636bdc6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "443ca25a59a24f7e8e7\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 443ca25a59a24f7e8e7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "443ca25a59a24f7e8e7bb991514c5aab"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: *61
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798831444.3981228, length: 0.2993910312652588}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *112
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9938}], [{Expiring: 9920}]], [[{Expiring: 15989}], [{Expiring: 15988}]], [[{Expiring: 15974}], [{Expiring: 15965}]], [[{Expiring: 15962}], [{Expiring: 15961}]], [[{Expiring: 15958}], [{Expiring: 15957}]], [[{Expiring: 15950}], [{Expiring: 15949}]], [[{Expiring: 15940}], [Absent]]]
            has_references: false
          - trial: {plan: *90, conditions: &113 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c17759e2f4284d00830\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c17759e2f4284d008304be28f3cdab0a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fbd73bf009c542df82e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fbd73bf009c542df82e29e7506c4c493', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c17759e2f4284d00830\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c17759e2f4284d00830\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c17759e2f4284d008304be28f3cdab0a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: &114
                - *40
                - slot: B
                  request: POST /recheck_before_commit
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &115 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:04,996] ERROR in app: Exception on /recheck_before_commit [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 194, in recheck_before_commit\n    with lease() as token:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:05] \"\e[35m\e[1mPOST /recheck_before_commit HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831444.7782757, length: 0.5144398212432861}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["23", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9940}], [{Expiring: 9932}]], [[{Expiring: 15988}], [{Expiring: 15988}]], [[{Expiring: 15921}], [{Expiring: 15917}]], [[{Expiring: 15912}], [{Expiring: 15907}]], [[{Expiring: 15900}], [{Expiring: 15900}]], [[{Expiring: 15896}], [{Expiring: 15896}]], [[{Expiring: 15892}], [Absent]]]
            has_references: false
          - trial: {plan: *90, conditions: &116 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 599b55c33bdd4dac98d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "599b55c33bdd4dac98d2dc38cb652d09", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 352e03254b5d443cb5f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "352e03254b5d443cb5fd946ad76effdc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "599b55c33bdd4dac98d\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 599b55c33bdd4dac98d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "599b55c33bdd4dac98d2dc38cb652d09"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: *114
                endings: *115
                logs:
                  B: "[2027-01-01 19:24:05,696] ERROR in app: Exception on /recheck_before_commit [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 194, in recheck_before_commit\n    with lease() as token:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:05] \"\e[35m\e[1mPOST /recheck_before_commit HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831445.3628, length: 0.6192221641540527}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["24", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *116
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9924}], [{Expiring: 9907}]], [[{Expiring: 15980}], [{Expiring: 15959}]], [[{Expiring: 15927}], [{Expiring: 15920}]], [[{Expiring: 15918}], [{Expiring: 15912}]], [[{Expiring: 15911}], [{Expiring: 15909}]], [[{Expiring: 15907}], [{Expiring: 15896}]], [[{Expiring: 15875}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 194, function: recheck_before_commit, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
