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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 602a265f7d6348ca95c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "602a265f7d6348ca95cc5f30a41a984f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[SELECT count(id) FROM items, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &11 {Redis: {name: SET, text: 'SET shop:size 2 EX 60', arguments: [!bytes 'shop:size', [50], [69, 88], [54, 48]], keys: [[SET, !bytes 'shop:size']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 602a265f7d6348ca95c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "602a265f7d6348ca95cc5f30a41a984f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831480.5046074, length: 0.7145957946777344}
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
          ports: &25 [17918, 25367, 29064, 29223, 33713, 34195, 35037, 35241, 35525, 35893, 36575, 36821, 38279, 39165, 39265, 39599, 41773, 42183, 43905, 44391, 45317, 46861]
          delay_queues: []
          has_unread_keys: false
      - plan: &66 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &67 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 87d70250f15642a18e2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "87d70250f15642a18e2174e4e5c8ee8e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 87d70250f15642a18e2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "87d70250f15642a18e2174e4e5c8ee8e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831481.2496028, length: 0.3775181770324707}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 31aacab56d064840821\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "31aacab56d06484082134ee427a1e424", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 31aacab56d064840821\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "31aacab56d06484082134ee427a1e424"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831481.6531975, length: 0.4144246578216553}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d7a0a196709f4bffa93\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd7a0a196709f4bffa93b6a4d5910655f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - *30
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d7a0a196709f4bffa93\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd7a0a196709f4bffa93b6a4d5910655f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798831482.4461477, length: 0.355043888092041}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4a9472149cde4121900\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a9472149cde4121900e5d1ed35297ff", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *29
          - *30
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a9472149cde4121900\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a9472149cde4121900e5d1ed35297ff"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798831482.8901162, length: 0.38760876655578613}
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
            plan: &140 {order: [A, B], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ae8bff9f7534419c83a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae8bff9f7534419c83a114a573f19093', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - &98 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3a204df4f47d449b9cc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3a204df4f47d449b9cc8ac0a31b23455", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae8bff9f7534419c83a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae8bff9f7534419c83a114a573f19093'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &99 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &100 {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &101 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &163 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace: &164
            - *52
            - *53
            - *54
            - &141 [&59 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &142 [&81 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &144 [&89 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 3]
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
              clock: {start: 1798831482.2056355, length: 0.2008068561553955}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c6ac071157244a24af9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c6ac071157244a24af97e2cf24a36990', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c6ac071157244a24af9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c6ac071157244a24af97e2cf24a36990'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            - &133 [*61, 11]
            - &134 [*62, 12]
            reached: 1
            exchanges: *40
            endings: *22
            logs: {}
            state:
              clock: {start: 1798831483.3204153, length: 0.47217321395874023}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7fba7aa538ba48f7982\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7fba7aa538ba48f79821a3d97bd4f833", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7fba7aa538ba48f7982\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7fba7aa538ba48f79821a3d97bd4f833"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            - &143 [*65, 10]
            - [*62, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *40
            endings: *22
            logs: {}
            state:
              clock: {start: 1798831483.8471217, length: 0.4166088104248047}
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
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item eaf9dd39fc1749e3838\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eaf9dd39fc1749e3838a5890ed3193b9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *68
          - *69
          - *70
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eaf9dd39fc1749e3838\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eaf9dd39fc1749e3838a5890ed3193b9'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798831485.0024211, length: 0.6861176490783691}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f6fa599f596e4ed285b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f6fa599f596e4ed285bc0cf6f6065f3b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item af5d98df2cb8470a817\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'af5d98df2cb8470a81710b082d3646c2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item af5d98df2cb8470a817\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'af5d98df2cb8470a81710b082d3646c2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &130 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &131 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &110 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *10, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &132 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f6fa599f596e4ed285b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f6fa599f596e4ed285bc0cf6f6065f3b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798831484.3521373, length: 0.6002664566040039}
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
          denied: [0]
          runs:
          - trial: {plan: *26, conditions: &96 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d7ace9c39dd54843af4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd7ace9c39dd54843af4ec2b28a9e9612', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d7ace9c39dd54843af4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd7ace9c39dd54843af4ec2b28a9e9612'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831485.8008943, length: 0.6983597278594971}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2950}]], [[{Expiring: 9882}], [{Expiring: 9880}]], [[{Expiring: 9870}], [{Expiring: 9869}]], [[{Expiring: 9868}], [{Expiring: 9866}]], [[{Expiring: 9858}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &97 {order: [A, B], pauses: [*42], swaps_workers: false}, conditions: *96, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 04ba84bcf49040479ff\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "04ba84bcf49040479ff8722ef21d40d4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item effadc2e05db472e959\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'effadc2e05db472e95957c17598a1917', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 04ba84bcf49040479ff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "04ba84bcf49040479ff8722ef21d40d4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831486.5205183, length: 0.5786879062652588}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9831}], [{Expiring: 9823}]], [[{Expiring: 9804}], [{Expiring: 9803}]], [[{Expiring: 9776}], [{Expiring: 9760}]], [[{Expiring: 9759}], [{Expiring: 9756}]], [[{Expiring: 9739}], [{Expiring: 9738}]], [[{Expiring: 9720}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *97, conditions: &128 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d441d46585384963883\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd441d465853849638833060b0a8e0cdf', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b4dd40806d14da6b3c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3b4dd40806d14da6b3c116ec3bef3e08", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &136 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &139 {slot: B, statement: *11, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3b4dd40806d14da6b3c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3b4dd40806d14da6b3c116ec3bef3e08"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d441d46585384963883\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd441d465853849638833060b0a8e0cdf'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831487.1884737, length: 1.0951035022735596}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2986}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2989}]], [[{Expiring: 9928}], [{Expiring: 9916}]], &145 [[{Expiring: 9904}], [{Expiring: 9893}]], [[{Expiring: 9884}], [{Expiring: 9878}]], [[{Expiring: 9863}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &129 {order: [A, B], pauses: [*44, *82], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *129
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dc8598d2bc224a9cb44\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dc8598d2bc224a9cb440204956d9db79', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dc8598d2bc224a9cb44\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dc8598d2bc224a9cb440204956d9db79'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *130
                - *131
                - *110
                - &137 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &138 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *132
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
                - *133
                - *134
                reached: 1
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831488.3586671, length: 0.9623336791992188}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9857}], [{Expiring: 9849}]], [[{Expiring: 9835}], [{Expiring: 9834}]], [[{Expiring: 9812}], [{Expiring: 9803}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &135 {order: [A, B], pauses: [*42, *82], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *135
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9c2dbe6e6b7043f69cf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9c2dbe6e6b7043f69cf18157710e4245", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3585acecd69743e68b5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3585acecd69743e68b547cfbc5d08b71", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *136
                - *29
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9c2dbe6e6b7043f69cf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9c2dbe6e6b7043f69cf18157710e4245"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *137
                - *138
                - *132
                - *139
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3585acecd69743e68b5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3585acecd69743e68b547cfbc5d08b71"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &147 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &148 {slot: B, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &149 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 5}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *52
                - *53
                - *114
                - *115
                - [{id: *42, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [&151 {id: *43, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&152 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [&153 {id: *44, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&154 {id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 9]
                - [&155 {id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 10]
                - [&156 {id: *45, position: 0, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *82, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&157 {id: *83, position: 1, pauses_before: 2, is_uncontended: true}, 12]
                - &158 [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 13]
                - &159 [{id: *85, position: 1, pauses_before: 2, is_uncontended: true}, 14]
                - &160 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 15]
                - &161 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 16]
                - &162 [{id: *88, position: 1, pauses_before: 2, is_uncontended: true}, 17]
                reached: 2
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831489.3704093, length: 0.8391175270080566}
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
                  - [[Absent], [{Expiring: 2992}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2995}]]
                  - [[{Expiring: 9942}], [{Expiring: 9912}]]
                  - [[{Expiring: 9903}], [{Expiring: 9902}]]
                  - [[{Expiring: 9895}], [{Expiring: 9894}]]
                  - [[{Expiring: 9882}], [{Expiring: 9881}]]
                  - [[{Expiring: 9781}], [{Expiring: 9768}]]
                  - [[{Expiring: 9758}], [{Expiring: 9756}]]
                  - [[{Expiring: 9736}], [{Expiring: 9727}]]
                  - [[{Expiring: 9704}], [{Expiring: 9689}]]
                  - [[{Expiring: 9682}], [{Expiring: 9669}]]
                  - [[{Expiring: 9668}], [{Expiring: 9664}]]
                  - [[{Expiring: 9652}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *140, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *140
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7a769f7e9ff5481b8ef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7a769f7e9ff5481b8ef5df78d4753684", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 400f7866e2004be2b99\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "400f7866e2004be2b99b3a0263ec7480", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *136
                - *139
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 400f7866e2004be2b99\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "400f7866e2004be2b99b3a0263ec7480"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7a769f7e9ff5481b8ef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7a769f7e9ff5481b8ef5df78d4753684"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *111
                - *112
                - *113
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 3}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
                trace:
                - *52
                - *53
                - *54
                - *141
                - *142
                - &150 [*116, 6]
                - [*117, 7]
                - [*84, 8]
                - [*118, 9]
                - *143
                - [*119, 11]
                - [*120, 12]
                - *144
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
                  clock: {start: 1798831490.282368, length: 0.604219913482666}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9930}], [{Expiring: 9927}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], *145, [[{Expiring: 9887}], [{Expiring: 9880}]], [[{Expiring: 9877}], [{Expiring: 9876}]], [[{Expiring: 9864}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &146 {order: [A, B], pauses: [*43, *83], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *146
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 452c3923ca524a229cf\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "452c3923ca524a229cf636fbe76a8fda", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e90e6b9302374a6291b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e90e6b9302374a6291b957149bc76f57', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *136
                - *139
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 452c3923ca524a229cf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "452c3923ca524a229cf636fbe76a8fda"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *137
                - *138
                - *132
                - *110
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e90e6b9302374a6291b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e90e6b9302374a6291b957149bc76f57'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *147
                - *148
                - *149
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *52
                - *53
                - *54
                - *141
                - *142
                - *150
                - [*151, 3]
                - [*152, 8]
                - [*153, 9]
                - [*154, 10]
                - [*155, 11]
                - [*156, 12]
                - [*157, 7]
                - *158
                - *159
                - *160
                - *161
                - *162
                reached: 2
                exchanges: *40
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831490.9312696, length: 0.4634087085723877}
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
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9966}], [{Expiring: 9964}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9982}], [{Expiring: 9980}]]
                  - [[{Expiring: 9979}], [{Expiring: 9978}]]
                  - [[{Expiring: 9977}], [{Expiring: 9977}]]
                  - [[{Expiring: 9970}], [{Expiring: 9969}]]
                  - [[{Expiring: 9908}], [{Expiring: 9898}]]
                  - [[{Expiring: 9896}], [{Expiring: 9887}]]
                  - [[{Expiring: 9882}], [{Expiring: 9879}]]
                  - [[{Expiring: 9864}], [{Expiring: 9858}]]
                  - [[{Expiring: 9856}], [{Expiring: 9849}]]
                  - [[{Expiring: 9844}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *140, conditions: &165 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *140
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 95da988db7ba40c58bd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "95da988db7ba40c58bd89cded941bba4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 89d88e39d7974160981\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "89d88e39d79741609818d1deb4290fd8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 95da988db7ba40c58bd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "95da988db7ba40c58bd89cded941bba4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *99
                - *100
                - *101
                events: *163
                trace: *164
                reached: 1
                exchanges: *108
                endings: *109
                logs: {}
                state:
                  clock: {start: 1798831491.541117, length: 0.6455633640289307}
                  changes:
                  - *51
                  - *24
                  - {table: *8, row: ["33", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *165
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2968}]], [[{Expiring: 9906}], [{Expiring: 9892}]], [[{Expiring: 9780}], [{Expiring: 9778}]], [[{Expiring: 15988}], [{Expiring: 15984}]], [[{Expiring: 15964}], [{Expiring: 15962}]], [[{Expiring: 15957}], [{Expiring: 15945}]], [[{Expiring: 15933}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *140, conditions: &166 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *140
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cb923aff4c894280aff\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cb923aff4c894280aff4c7e10bb71449', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 62d09ae3ed144eb09b7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "62d09ae3ed144eb09b70e31381ba41fe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cb923aff4c894280aff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cb923aff4c894280aff4c7e10bb71449'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *99
                - *100
                - *101
                events: *163
                trace: *164
                reached: 1
                exchanges: &167 [*21, {slot: B, request: POST /stampede, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &168 {A: *5, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:24:52,547] ERROR in app: Exception on /stampede [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 246, in stampede\n    with lease(), connect() as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:24:52] \"\e[35m\e[1mPOST /stampede HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831492.2291012, length: 0.8119866847991943}
                  changes:
                  - *51
                  - *24
                  - {table: *8, row: ["34", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *166
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9869}], [{Expiring: 9840}]], [[{Expiring: 9771}], [{Expiring: 9766}]], [[{Expiring: 15982}], [{Expiring: 15980}]], [[{Expiring: 15902}], [{Expiring: 15878}]], [[{Expiring: 15863}], [{Expiring: 15854}]], [[{Expiring: 15849}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *140, conditions: &169 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *140
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3ead2cfbf8674afa9e7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3ead2cfbf8674afa9e708a5e705af46c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *98
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9eba6fb30abc4684bf4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9eba6fb30abc4684bf4bef856c1c65d0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3ead2cfbf8674afa9e7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3ead2cfbf8674afa9e708a5e705af46c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *99
                - *100
                - *101
                events: *163
                trace: *164
                reached: 1
                exchanges: *167
                endings: *168
                logs:
                  B: "[2027-01-01 19:24:53,536] ERROR in app: Exception on /stampede [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 246, in stampede\n    with lease(), connect() as db:\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:24:53] \"\e[35m\e[1mPOST /stampede HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831493.1347275, length: 0.7624948024749756}
                  changes:
                  - *51
                  - *24
                  - {table: *8, row: ["35", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:size'], "2"]]
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9900}], [{Expiring: 9892}]], [[{Expiring: 9795}], [{Expiring: 9793}]], [[{Expiring: 15984}], [{Expiring: 15983}]], [[{Expiring: 15956}], [{Expiring: 15935}]], [[{Expiring: 15932}], [{Expiring: 15915}]], [[{Expiring: 15900}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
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
