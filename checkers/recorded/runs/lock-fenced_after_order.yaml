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
      serial: &43
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 91a5bfe135f241088f3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "91a5bfe135f241088f33e04a5be30d1f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &8 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 91a5bfe135f241088f3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "91a5bfe135f241088f33e04a5be30d1f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5f82b044f53647ea957\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5f82b044f53647ea957eb28f23760790", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: &9 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5f82b044f53647ea957\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5f82b044f53647ea957eb28f23760790"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &34
        - &42 [{id: &15 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &69 [{id: &16 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &70 [{id: &17 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &71 [{id: &18 {actor: A, label: 776902997, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &19 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 1037759360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 776902997, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &35 [&21 {slot: A, request: POST /fenced_after_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &20 {slot: B, request: POST /fenced_after_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &22 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798831712.9333978, length: 0.18594002723693848}
          changes:
          - &23
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "2"]
            count: 1
          - &24
            table: *5
            row: ["2", "5", "0"]
            count: -1
          - {table: &7 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *7, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [17086, 18033, 19403, 27454, 33649, 33801, 34273, 34585, 34995, 35017, 35975, 36537, 37765, 40043, 40521, 41591, 43647, 44005, 46135, 46233, 46767, 46775]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 17c48cf86eac4e34928\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "17c48cf86eac4e34928ee8e68065c5e7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 17c48cf86eac4e34928\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "17c48cf86eac4e34928ee8e68065c5e7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 609881c025ef4037800\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "609881c025ef4037800a1255c83f22b0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 609881c025ef4037800\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "609881c025ef4037800a1255c83f22b0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [*20, *21]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798831713.1325336, length: 0.1520366668701172}
          changes:
          - *23
          - *24
          - {table: *7, row: ["5", "2"], count: 1}
          - {table: *7, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5e70649c2d284892902\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5e70649c2d284892902af17a0d97d10c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e70649c2d284892902\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e70649c2d284892902af17a0d97d10c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 86981bacc2ad4977a22\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "86981bacc2ad4977a2239474d9c150e0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 86981bacc2ad4977a22\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "86981bacc2ad4977a2239474d9c150e0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *22
        logs: {}
        state:
          clock: {start: 1798831713.297768, length: 0.15490484237670898}
          changes:
          - *23
          - *24
          - {table: *7, row: ["7", "2"], count: 1}
          - {table: *7, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &44
        Reference:
          plan: &36 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8f8bdb71937e4db79ca\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8f8bdb71937e4db79cab8d4f4e473a44", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - *28
          - *29
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8f8bdb71937e4db79ca\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8f8bdb71937e4db79cab8d4f4e473a44"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: &38
          - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &39 [*21]
          endings: &40 {A: *4}
          logs: {}
          state:
            clock: {start: 1798831713.6438432, length: 0.08241629600524902}
            changes:
            - &41
              table: *5
              row: ["2", "4", "1"]
              count: 1
            - *24
            - {table: *7, row: ["10", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &45
        Reference:
          plan: *36
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 99ebaab821294f64b56\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99ebaab821294f64b5658a156b0aa6a8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - *28
          - *29
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 99ebaab821294f64b56\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "99ebaab821294f64b5658a156b0aa6a8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798831713.7433975, length: 0.0865175724029541}
            changes:
            - *41
            - *24
            - {table: *7, row: ["11", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &55 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4a591c7d63fe4daaa0c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4a591c7d63fe4daaa0c2ccedc43bb34b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 271b014f1cb1430a950\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "271b014f1cb1430a950c4cda13a0f211", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4a591c7d63fe4daaa0c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4a591c7d63fe4daaa0c2ccedc43bb34b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &58 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &59
            - *42
            - &62 [&72 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &63 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&65 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&66 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &60 [*21, {slot: B, request: POST /fenced_after_order, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &61 {A: *4, B: &79 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831713.5049348, length: 0.12054181098937988}
              changes:
              - *41
              - *24
              - {table: *7, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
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
        serial: *43
        order_varies: false
        entries:
        - *44
        - *45
        - Reference:
            plan: &49 {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 779b4d51b9554518b57\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "779b4d51b9554518b575a9d3dd905cae", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *48
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 779b4d51b9554518b57\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "779b4d51b9554518b575a9d3dd905cae"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
            trace: &51
            - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: &52 [*20]
            endings: &53 {B: *4}
            logs: {}
            state:
              clock: {start: 1798831715.0386963, length: 0.061438798904418945}
              changes:
              - *41
              - *24
              - {table: *7, row: ["26", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *49
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5414bc8511144686a75\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5414bc8511144686a754d473ca1df392", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *48
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5414bc8511144686a75\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5414bc8511144686a754d473ca1df392"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *50
            trace: *51
            reached: 0
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798831715.1168137, length: 0.06423282623291016}
              changes:
              - *41
              - *24
              - {table: *7, row: ["27", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *49
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3dd332e1e22e428e878\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3dd332e1e22e428e878c5303f9013af6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *48
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3dd332e1e22e428e878\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3dd332e1e22e428e878c5303f9013af6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *50
            trace: *51
            reached: 0
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798831716.269676, length: 0.0712423324584961}
              changes:
              - *41
              - *24
              - {table: *7, row: ["28", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *49
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9df82127803947639a8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9df82127803947639a8db3204f177dba", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *48
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9df82127803947639a8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9df82127803947639a8db3204f177dba"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *50
            trace: *51
            reached: 0
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798831716.5518224, length: 0.08116006851196289}
              changes:
              - *41
              - *24
              - {table: *7, row: ["31", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *26, conditions: &54 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a026f6473e2643f18be\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a026f6473e2643f18be3c88bad471b59', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a026f6473e2643f18be\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a026f6473e2643f18be3c88bad471b59'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cbf46d85307f4055b2d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cbf46d85307f4055b2dbe18f0c8db443', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cbf46d85307f4055b2d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cbf46d85307f4055b2dbe18f0c8db443'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *33
                trace: *34
                reached: 0
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831714.3436816, length: 0.14363336563110352}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["17", "2"], count: 1}
                  - {table: *7, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 2999}]], &88 [[{Expiring: 9974}], [{Expiring: 9973}]], &80 [[{Expiring: 9971}], [{Expiring: 9965}]], &89 [[{Expiring: 9964}], [{Expiring: 9962}]], [[{Expiring: 9957}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9976}], [{Expiring: 9975}]], [[{Expiring: 9974}], [{Expiring: 9969}]], [[{Expiring: 9968}], [{Expiring: 9966}]], [[{Expiring: 9964}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: *54, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e572c7b2fbb547cbbaa\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e572c7b2fbb547cbbaab344c44d28681', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 18167fb0a48c45288f4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "18167fb0a48c45288f4d80d6ac6846a9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e572c7b2fbb547cbbaa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e572c7b2fbb547cbbaab344c44d28681'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *58
                trace: *59
                reached: 1
                exchanges: *60
                endings: *61
                logs: {}
                state:
                  clock: {start: 1798831714.4976954, length: 0.0852205753326416}
                  changes:
                  - *41
                  - *24
                  - {table: *7, row: ["19", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *54
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9957}], [{Expiring: 9957}]], [[{Expiring: 9952}], [{Expiring: 9952}]], [[{Expiring: 9950}], [{Expiring: 9945}]], [[{Expiring: 9944}], [{Expiring: 9941}]], [[{Expiring: 9939}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &67 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 428deb154afc4df8881\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "428deb154afc4df8881c5bc5d525b8c7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7da5ed465e614e3a9d5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7da5ed465e614e3a9d52fd9f5726d1b0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7da5ed465e614e3a9d5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7da5ed465e614e3a9d52fd9f5726d1b0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 428deb154afc4df8881\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "428deb154afc4df8881c5bc5d525b8c7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *42
                - *62
                - [&74 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&75 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&76 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&77 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *63
                - [*64, 7]
                - &84 [*65, 8]
                - &78 [*66, 9]
                reached: 1
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831714.5937836, length: 0.14279532432556152}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["20", "2"], count: 1}
                  - {table: *7, row: ["21", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9968}], [{Expiring: 9967}]], [[{Expiring: 9965}], [{Expiring: 9959}]], [[{Expiring: 9958}], [{Expiring: 9956}]], [[{Expiring: 9951}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*19, *11], swaps_workers: false}, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a686e52d5155494e940\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a686e52d5155494e940f1a2bb1dd04df', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a686e52d5155494e940\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a686e52d5155494e940f1a2bb1dd04df'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2dfaf0d8ac2846b4b15\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2dfaf0d8ac2846b4b1533952b38077aa", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2dfaf0d8ac2846b4b15\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2dfaf0d8ac2846b4b1533952b38077aa"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *42
                - *69
                - *70
                - *71
                - [*72, 5]
                - [&94 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&95 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &96 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831714.7458549, length: 0.12552452087402344}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["22", "2"], count: 1}
                  - {table: *7, row: ["23", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9982}], [{Expiring: 9981}]], [[{Expiring: 9980}], [{Expiring: 9975}]], [[{Expiring: 9973}], [{Expiring: 9971}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9975}], [{Expiring: 9974}]], [[{Expiring: 9970}], [{Expiring: 9969}]], [[{Expiring: 9968}], [{Expiring: 9964}]], &81 [[{Expiring: 9963}], [{Expiring: 9961}]], [[{Expiring: 9958}], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 11c8f60bd5134a64923\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "11c8f60bd5134a64923ad4895db53744", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - &83 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 33e9f8c0dcd64002bf0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "33e9f8c0dcd64002bf0857609c936d51", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 33e9f8c0dcd64002bf0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "33e9f8c0dcd64002bf0857609c936d51"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 11c8f60bd5134a64923\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "11c8f60bd5134a64923ad4895db53744"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *42
                - *69
                - *70
                - &91 [*72, 4]
                - &92 [*74, 5]
                - &93 [*75, 6]
                - [*76, 7]
                - [*77, 8]
                - [*65, 3]
                - *78
                reached: 1
                exchanges: &85 [{slot: A, request: POST /fenced_after_order, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *20]
                endings: &86 {A: *79, B: *4}
                logs: {}
                state:
                  clock: {start: 1798831714.882897, length: 0.1401057243347168}
                  changes:
                  - &87
                    table: *5
                    row: ["2", "4", "2"]
                    count: 1
                  - *24
                  - {table: *7, row: ["24", "2"], count: 1}
                  - {table: *7, row: ["25", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9977}], [{Expiring: 9976}]], [[{Expiring: 9975}], [{Expiring: 9969}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9973}], [{Expiring: 9972}]], *80, *81, [[{Expiring: 9956}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &82 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1346a2e485fd487ca77\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1346a2e485fd487ca77cea50584b3f8f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c4a2d36ff190465f92c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c4a2d36ff190465f92c6b5a58e5557f1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c4a2d36ff190465f92c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c4a2d36ff190465f92c6b5a58e5557f1'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *83
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1346a2e485fd487ca77\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1346a2e485fd487ca77cea50584b3f8f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *42
                - *69
                - [*72, 3]
                - [*74, 4]
                - [*75, 5]
                - [*76, 6]
                - [*77, 7]
                - [*64, 2]
                - *84
                - *78
                reached: 1
                exchanges: *85
                endings: *86
                logs: {}
                state:
                  clock: {start: 1798831716.3668518, length: 0.14887404441833496}
                  changes:
                  - *87
                  - *24
                  - {table: *7, row: ["29", "2"], count: 1}
                  - {table: *7, row: ["30", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9975}], [{Expiring: 9973}]], [[Absent], [{Expiring: 3000}]], *88, [[{Expiring: 9972}], [{Expiring: 9966}]], *89, [[{Expiring: 9960}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &90 {order: [A, B], pauses: [*18, *13], swaps_workers: false}, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c9e0bfd424b34b498e5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c9e0bfd424b34b498e5c4c26506d03ef', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8309d113ba7e46939c6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8309d113ba7e46939c6f8b4d463f661c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c9e0bfd424b34b498e5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c9e0bfd424b34b498e5c4c26506d03ef'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8309d113ba7e46939c6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8309d113ba7e46939c6f8b4d463f661c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *42
                - *69
                - *70
                - *91
                - *92
                - *93
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*94, 8]
                - [*95, 7]
                - *96
                reached: 2
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798831716.6746085, length: 0.19168806076049805}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["32", "2"], count: 1}
                  - {table: *7, row: ["33", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9957}], [{Expiring: 9955}]], [[{Expiring: 9954}], [{Expiring: 9948}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9979}], [{Expiring: 9978}]], [[{Expiring: 9977}], [{Expiring: 9972}]], [[{Expiring: 9969}], [{Expiring: 9966}]], [[{Expiring: 9959}], [{Expiring: 9958}]], [[{Expiring: 9953}], [{Expiring: 9950}]], [[{Expiring: 9944}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2608e770d25e4e8fb5a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2608e770d25e4e8fb5ad01a0c1816e5d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 42ed67812001451fa8a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "42ed67812001451fa8a00664aa431b97", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2608e770d25e4e8fb5a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2608e770d25e4e8fb5ad01a0c1816e5d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *58
                trace: *59
                reached: 1
                exchanges: *60
                endings: *61
                logs: {}
                state:
                  clock: {start: 1798831716.9337308, length: 0.14815807342529297}
                  changes:
                  - *41
                  - *24
                  - {table: *7, row: ["34", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15987}], [{Expiring: 15982}]], [[{Expiring: 15971}], [{Expiring: 15970}]], [[{Expiring: 15962}], [{Expiring: 15957}]], [[{Expiring: 15953}], [{Expiring: 15948}]], [[{Expiring: 15942}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &98 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a8df371785924178be9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a8df371785924178be95b02db87c3665', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 721d64834dc94a6092b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "721d64834dc94a6092b9e4f7e39c4339", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a8df371785924178be9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a8df371785924178be95b02db87c3665'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *58
                trace: *59
                reached: 1
                exchanges: &99
                - *21
                - slot: B
                  request: POST /fenced_after_order
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &100 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:28:37,201] ERROR in app: Exception on /fenced_after_order [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:28:37] \"\e[35m\e[1mPOST /fenced_after_order HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831717.1184378, length: 0.2781383991241455}
                  changes:
                  - *41
                  - *24
                  - {table: *7, row: ["35", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *98
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 15988}], [{Expiring: 15988}]], [[{Expiring: 15972}], [{Expiring: 15972}]], [[{Expiring: 15970}], [{Expiring: 15964}]], [[{Expiring: 15962}], [{Expiring: 15960}]], [[{Expiring: 15956}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &101 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3c3592919ac5446bbbd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3c3592919ac5446bbbd857859312f6bb", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 99fc62b857cc4362b39\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99fc62b857cc4362b39a08c447607ef4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3c3592919ac5446bbbd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3c3592919ac5446bbbd857859312f6bb"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *58
                trace: *59
                reached: 1
                exchanges: *99
                endings: *100
                logs:
                  B: "[2027-01-01 19:28:37,515] ERROR in app: Exception on /fenced_after_order [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:28:37] \"\e[35m\e[1mPOST /fenced_after_order HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831717.4216115, length: 0.2978518009185791}
                  changes:
                  - *41
                  - *24
                  - {table: *7, row: ["36", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15986}], [{Expiring: 15984}]], [[{Expiring: 15959}], [{Expiring: 15957}]], [[{Expiring: 15956}], [{Expiring: 15949}]], [[{Expiring: 15948}], [{Expiring: 15945}]], [[{Expiring: 15940}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*15, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*18, [{file: shop.py, line: 384, function: fenced_sale, is_package: false}, {file: shop.py, line: 388, function: null, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
