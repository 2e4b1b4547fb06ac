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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [12, 13]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &92
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: A, statement: &2 {Redis: {name: GET, text: 'GET shop:size', arguments: [!bytes 'shop:size'], keys: [[GET, !bytes 'shop:size']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 759fdf1dd6ea4e828bd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "759fdf1dd6ea4e828bd5c4429a2b4d0e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[SELECT count(id) FROM items, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &11 {Redis: {name: SET, text: 'SET shop:size 2 EX 60', arguments: [!bytes 'shop:size', [50], [69, 88], [54, 48]], keys: [[SET, !bytes 'shop:size']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 759fdf1dd6ea4e828bd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "759fdf1dd6ea4e828bd5c4429a2b4d0e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &39
        - &52 [{id: &16 {actor: A, label: 2753706981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [{id: &41 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &54 [{id: &42 {actor: A, label: 238717176, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &56 [{id: &43 {actor: A, label: 3406173033, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &57 [{id: &19 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &58 [{id: &44 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &63 [{id: &17 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &64 [{id: &18 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &45 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &12 {actor: B, label: 2753706981, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &14 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &15 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &40 [&21 {slot: A, request: POST /stampede, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &20 {slot: B, request: POST /stampede, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &22 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798793344.1346018, length: 1.154198169708252}
          changes:
          - &23
            table: &6 {name: items, columns: [&7 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &24
            table: *6
            row: ["2", "5", "0"]
            count: -1
          - {table: &8 {name: orders, columns: [*7, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *8, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:size'], "2"]]
          expired_keys: []
          ports: &25 [15228, 17639, 24806, 26797, 33871, 34301, 34477, 34837, 35977, 36017, 38135, 38439, 39691, 40083, 40563, 40715, 41817, 42757, 43279, 43621, 44467, 44835]
          delay_queues: []
          has_unread_keys: false
      - plan: &66 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &67 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 89d970a964484093ba1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "89d970a964484093ba1363127e505ab0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 89d970a964484093ba1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "89d970a964484093ba1363127e505ab0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &71 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace: &79
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &55 {actor: B, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &82 {actor: B, label: 238717176, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &83 {actor: B, label: 3406173033, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &85 {actor: B, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &88 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &80 [*20, *21]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798793345.4295263, length: 1.0571274757385254}
          changes:
          - *23
          - *24
          - {table: *8, row: ["5", "2"], count: 1}
          - {table: *8, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:size'], "2"]]
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 19694f6cfb1845dcb2a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "19694f6cfb1845dcb2a2fbd706255d91", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 19694f6cfb1845dcb2a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "19694f6cfb1845dcb2a2fbd706255d91"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *31
        - *32
        - *33
        - *34
        - *35
        - *36
        - *37
        events: *38
        trace: *39
        reached: 0
        exchanges: *40
        endings: *22
        logs: {}
        state:
          clock: {start: 1798793346.569602, length: 0.8991971015930176}
          changes:
          - *23
          - *24
          - {table: *8, row: ["7", "2"], count: 1}
          - {table: *8, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:size'], "2"]]
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &93
        Reference:
          plan: &46 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 818d3c10df63497aba3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "818d3c10df63497aba37c2af3d12e76a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - *30
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 818d3c10df63497aba3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "818d3c10df63497aba37c2af3d12e76a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *32
          - *33
          events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
          trace: &48
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *42, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *43, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 7]
          - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 8]
          reached: 0
          exchanges: &49 [*21]
          endings: &50 {A: *5}
          logs: {}
          state:
            clock: {start: 1798793348.5986593, length: 0.6897923946380615}
            changes:
            - &51
              table: *6
              row: ["2", "4", "0"]
              count: 1
            - *24
            - {table: *8, row: ["10", "2"], count: 1}
            calls: []
            violation: null
            keys: [[[0, !bytes 'shop:size'], "2"]]
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &94
        Reference:
          plan: *46
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2837ca47075243a5a39\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2837ca47075243a5a392a50702024073", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - *30
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2837ca47075243a5a39\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2837ca47075243a5a392a50702024073"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *32
          - *33
          events: *47
          trace: *48
          reached: 0
          exchanges: *49
          endings: *50
          logs: {}
          state:
            clock: {start: 1798793349.488949, length: 0.7310965061187744}
            changes:
            - *51
            - *24
            - {table: *8, row: ["11", "2"], count: 1}
            calls: []
            violation: null
            keys: [[[0, !bytes 'shop:size'], "2"]]
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &129 {order: [A, B], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item def9a9ff15104ba883e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'def9a9ff15104ba883e11fd787556d5c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - &98 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b5c5c490d64c4bc89f3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b5c5c490d64c4bc89f37e2edd716d4da', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item def9a9ff15104ba883e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'def9a9ff15104ba883e11fd787556d5c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &99 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &100 {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &101 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *52
            - *53
            - *54
            - &132 [&59 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &133 [&81 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &135 [&89 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &103 [&90 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &104 [&91 {id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &105 [&60 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &106 [&61 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &107 [&62 {id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: &108 [*21, {slot: B, request: POST /stampede, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &109 {A: *5, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793347.8094368, length: 0.7044761180877686}
              changes:
              - *51
              - *24
              - {table: *8, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:size'], "2"]]
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a12b6980ed5c4da385c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a12b6980ed5c4da385cb74f6127c821b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a12b6980ed5c4da385c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a12b6980ed5c4da385cb74f6127c821b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - *34
            - *35
            - *36
            - *37
            - *32
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 6}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *52
            - *53
            - *54
            - *56
            - *57
            - *58
            - [*59, 7]
            - &86 [&65 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &87 [&119 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&84 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [*60, 6]
            - &144 [*61, 11]
            - &145 [*62, 12]
            reached: 1
            exchanges: *40
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793350.3754249, length: 0.8181819915771484}
              changes:
              - *23
              - *24
              - {table: *8, row: ["12", "2"], count: 1}
              - {table: *8, row: ["13", "2"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:size'], "2"]]
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f06cd6287bf54651b72\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f06cd6287bf54651b729f7cf188122b4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f06cd6287bf54651b72\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f06cd6287bf54651b729f7cf188122b4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - *33
            - *34
            - *35
            - *36
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Waited: 10}, {Answered: 8}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *52
            - *53
            - *54
            - *56
            - *57
            - *58
            - *63
            - *64
            - [*59, 9]
            - &134 [*65, 10]
            - [*62, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *40
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793351.3293052, length: 0.9667408466339111}
              changes:
              - *23
              - *24
              - {table: *8, row: ["14", "2"], count: 1}
              - {table: *8, row: ["15", "2"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:size'], "2"]]
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &95
        Reference:
          plan: *66
          fault: null
          steps:
          - *67
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 736a2150f9194b88875\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "736a2150f9194b8887545e1acde03007", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *68
          - *69
          - *70
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 736a2150f9194b88875\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "736a2150f9194b8887545e1acde03007"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *71
          - *72
          - *73
          - *74
          - *75
          - *76
          - *77
          events: *78
          trace: *79
          reached: 0
          exchanges: *80
          endings: *22
          logs: {}
          state:
            clock: {start: 1798793353.557853, length: 0.5970649719238281}
            changes:
            - *23
            - *24
            - {table: *8, row: ["18", "2"], count: 1}
            - {table: *8, row: ["19", "2"], count: 1}
            calls: []
            violation: null
            keys: [[[0, !bytes 'shop:size'], "2"]]
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c6ed1234419e48b19a6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c6ed1234419e48b19a6ad7ab0c9f8dea', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 38fa813c6c7145618e4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "38fa813c6c7145618e494afa5950d346", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 38fa813c6c7145618e4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "38fa813c6c7145618e494afa5950d346"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &140 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &141 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &110 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *10, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &137 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c6ed1234419e48b19a6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c6ed1234419e48b19a6ad7ab0c9f8dea'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &111 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &112 {slot: A, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &113 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
            trace:
            - *52
            - [*59, 2]
            - [*81, 3]
            - [&116 {id: *82, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&117 {id: *83, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [*84, 6]
            - [&118 {id: *85, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - *86
            - *87
            - [&120 {id: *88, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&102 {id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &122 [*89, 12]
            - &123 [*90, 13]
            - &124 [*91, 14]
            - &125 [*60, 15]
            - &126 [*61, 16]
            - &127 [*62, 17]
            reached: 1
            exchanges: *40
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793352.424165, length: 1.0248932838439941}
              changes:
              - *23
              - *24
              - {table: *8, row: ["16", "2"], count: 1}
              - {table: *8, row: ["17", "2"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:size'], "2"]]
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *92
        order_varies: false
        entries:
        - *93
        - *94
        - *95
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *26, conditions: &96 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 39f441362e2a49d4b39\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "39f441362e2a49d4b3981128ffebebd9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 39f441362e2a49d4b39\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "39f441362e2a49d4b3981128ffebebd9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - *35
                - *36
                - *37
                events: *38
                trace: *39
                reached: 0
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793354.3259006, length: 0.7597756385803223}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["20", "2"], count: 1}
                  - {table: *8, row: ["21", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *96
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9930}], [{Expiring: 9927}]], [[{Expiring: 9918}], [{Expiring: 9907}]], [[{Expiring: 9904}], [{Expiring: 9903}]], [[{Expiring: 9880}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &97 {order: [A, B], pauses: [*42], swaps_workers: false}, conditions: *96, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 153e3df4cfee4750ad4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "153e3df4cfee4750ad4a18262efb2b04", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c89daed3fd2e47a8a05\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c89daed3fd2e47a8a05f3c1566046a9a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 153e3df4cfee4750ad4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "153e3df4cfee4750ad4a18262efb2b04"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *99
                - *100
                - *101
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
                trace:
                - *52
                - *53
                - &114 [*59, 3]
                - &115 [*81, 4]
                - &121 [*102, 2]
                - [*89, 5]
                - *103
                - *104
                - *105
                - *106
                - *107
                reached: 1
                exchanges: *108
                endings: *109
                logs: {}
                state:
                  clock: {start: 1798793355.1703136, length: 0.9698288440704346}
                  changes:
                  - *51
                  - *24
                  - {table: *8, row: ["22", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *96
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9741}], [{Expiring: 9739}]], [[{Expiring: 9726}], [{Expiring: 9722}]], [[{Expiring: 9690}], [{Expiring: 9685}]], [[{Expiring: 9677}], [{Expiring: 9660}]], [[{Expiring: 9649}], [{Expiring: 9636}]], [[{Expiring: 9604}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *97, conditions: &128 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3c1416d7e2a14a32934\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3c1416d7e2a14a329344c7cd217a3155", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8d8b64ea3903495fa1d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8d8b64ea3903495fa1ddf9967f2a960e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &130 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &131 {slot: B, statement: *11, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8d8b64ea3903495fa1d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8d8b64ea3903495fa1ddf9967f2a960e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3c1416d7e2a14a32934\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3c1416d7e2a14a329344c7cd217a3155"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *111
                - *112
                - *113
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 2}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
                trace:
                - *52
                - *53
                - *114
                - *115
                - [*116, 5]
                - [*117, 6]
                - [*84, 7]
                - [*118, 8]
                - [*65, 9]
                - [*119, 10]
                - [*120, 11]
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                reached: 1
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793356.2485142, length: 1.1139781475067139}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["23", "2"], count: 1}
                  - {table: *8, row: ["24", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9916}], [{Expiring: 9911}]], [[{Expiring: 9898}], [{Expiring: 9887}]], [[{Expiring: 9877}], [{Expiring: 9859}]], [[{Expiring: 9839}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *129, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *129
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aba73b21df334ba3b14\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'aba73b21df334ba3b1414eb2729f722a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7df6e6099ca4404fa1e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7df6e6099ca4404fa1ebe289e03734f4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *130
                - *131
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7df6e6099ca4404fa1e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7df6e6099ca4404fa1ebe289e03734f4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aba73b21df334ba3b14\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aba73b21df334ba3b1414eb2729f722a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *111
                - *112
                - *113
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 3}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
                trace:
                - *52
                - *53
                - *54
                - *132
                - *133
                - &138 [*116, 6]
                - [*117, 7]
                - [*84, 8]
                - [*118, 9]
                - *134
                - [*119, 11]
                - [*120, 12]
                - *135
                - *123
                - *124
                - *125
                - *126
                - *127
                reached: 1
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793357.4359221, length: 1.2051770687103271}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["25", "2"], count: 1}
                  - {table: *8, row: ["26", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9898}], [{Expiring: 9880}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9937}], [{Expiring: 9922}]], [[{Expiring: 9916}], [{Expiring: 9906}]], [[{Expiring: 9902}], [{Expiring: 9891}]], [[{Expiring: 9866}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &136 {order: [A, B], pauses: [*43, *83], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8cd3039acb84498b94d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8cd3039acb84498b94db5a3aa2ec17bf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9defa3e4d5a64560864\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9defa3e4d5a64560864f5a21c1f072cc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *130
                - *131
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8cd3039acb84498b94d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8cd3039acb84498b94db5a3aa2ec17bf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &142 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &143 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *137
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9defa3e4d5a64560864\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9defa3e4d5a64560864f5a21c1f072cc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &147 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &148 {slot: B, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &149 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *52
                - *53
                - *54
                - *132
                - *133
                - *138
                - [&150 {id: *43, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&151 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&152 {id: *44, position: 0, pauses_before: 2, is_uncontended: false}, 9]
                - [&153 {id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 10]
                - [&154 {id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 11]
                - [&155 {id: *45, position: 0, pauses_before: 2, is_uncontended: false}, 12]
                - [&156 {id: *83, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &157 [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 13]
                - &158 [{id: *85, position: 1, pauses_before: 2, is_uncontended: true}, 14]
                - &159 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 15]
                - &160 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 16]
                - &161 [{id: *88, position: 1, pauses_before: 2, is_uncontended: true}, 17]
                reached: 2
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793358.7231414, length: 0.9099447727203369}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["27", "2"], count: 1}
                  - {table: *8, row: ["28", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2985}]]
                  - [[{Expiring: 9932}], [{Expiring: 9921}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9941}], [{Expiring: 9938}]]
                  - [[{Expiring: 9928}], [{Expiring: 9927}]]
                  - [[{Expiring: 9916}], [{Expiring: 9905}]]
                  - [[{Expiring: 9875}], [{Expiring: 9871}]]
                  - [[{Expiring: 9778}], [{Expiring: 9769}]]
                  - [[{Expiring: 9744}], [{Expiring: 9735}]]
                  - [[{Expiring: 9728}], [{Expiring: 9725}]]
                  - [[{Expiring: 9689}], [{Expiring: 9679}]]
                  - [[{Expiring: 9675}], [{Expiring: 9671}]]
                  - [[{Expiring: 9657}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &139 {order: [A, B], pauses: [*44, *82], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *139
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d6cccbb35af24756a7b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd6cccbb35af24756a7b770b1dab7b4aa', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d6cccbb35af24756a7b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd6cccbb35af24756a7b770b1dab7b4aa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *140
                - *141
                - *110
                - *142
                - *143
                - *137
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *52
                - *53
                - *54
                - *56
                - *57
                - [*59, 6]
                - [*65, 7]
                - [*119, 8]
                - [*84, 9]
                - [*91, 5]
                - [*60, 10]
                - *144
                - *145
                reached: 1
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793359.7469308, length: 0.6692779064178467}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["29", "2"], count: 1}
                  - {table: *8, row: ["30", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9957}], [{Expiring: 9951}]], [[{Expiring: 9943}], [{Expiring: 9942}]], [[{Expiring: 9930}], [{Expiring: 9921}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &146 {order: [A, B], pauses: [*42, *82], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *146
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c7bc1680c34d47c6acc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c7bc1680c34d47c6accf1deb0661378d', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2f296c1dbbe44ebabe3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2f296c1dbbe44ebabe3fa7e6bd77545f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *130
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c7bc1680c34d47c6acc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c7bc1680c34d47c6accf1deb0661378d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *142
                - *143
                - *137
                - *131
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2f296c1dbbe44ebabe3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2f296c1dbbe44ebabe3fa7e6bd77545f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *147
                - *148
                - *149
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 5}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *52
                - *53
                - *114
                - *115
                - [{id: *42, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*150, 6]
                - [*151, 7]
                - [*152, 8]
                - [*153, 9]
                - [*154, 10]
                - [*155, 11]
                - [{id: *82, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*156, 12]
                - *157
                - *158
                - *159
                - *160
                - *161
                reached: 2
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798793360.5636473, length: 1.1056530475616455}
                  changes:
                  - *23
                  - *24
                  - {table: *8, row: ["31", "2"], count: 1}
                  - {table: *8, row: ["32", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2976}]]
                  - [[{Expiring: 9876}], [{Expiring: 9871}]]
                  - [[{Expiring: 9854}], [{Expiring: 9825}]]
                  - [[{Expiring: 9821}], [{Expiring: 9818}]]
                  - [[{Expiring: 9812}], [{Expiring: 9803}]]
                  - [[{Expiring: 9720}], [{Expiring: 9689}]]
                  - [[{Expiring: 9683}], [{Expiring: 9672}]]
                  - [[{Expiring: 9662}], [{Expiring: 9656}]]
                  - [[{Expiring: 9623}], [{Expiring: 9603}]]
                  - [[{Expiring: 9595}], [{Expiring: 9586}]]
                  - [[{Expiring: 9574}], [{Expiring: 9571}]]
                  - [[{Expiring: 9547}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*41, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 246, function: stampede, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
