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
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [0, 41]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &130
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b76a51615ce44157a78\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'b76a51615ce44157a78d1aec56680a25', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Redis: {name: INCRBY, text: 'INCRBY shop:fence 1', arguments: [!bytes 'shop:fence', [49]], keys: [[INCRBY, !bytes 'shop:fence']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &8 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["1", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b76a51615ce44157a78\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b76a51615ce44157a78d1aec56680a25'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 45268c5cdf974f0d82f\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "45268c5cdf974f0d82fbdaa741adde9c", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: &9 {Sql: [['UPDATE items SET stock = stock - 1, fence = $1 WHERE id = 2 AND fence < $2', ["2", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 45268c5cdf974f0d82f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "45268c5cdf974f0d82fbdaa741adde9c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &34
        - &46 [{id: &15 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [&69 {id: &16 {actor: A, label: 1037759360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &99 [&70 {id: &17 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &108 [&71 {id: &18 {actor: A, label: 776902997, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&72 {id: &19 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&73 {id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &74 [{id: &11 {actor: B, label: 1037759360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &75 [{id: &12 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &76 [{id: &13 {actor: B, label: 776902997, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &77 [{id: &14 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &35 [&21 {slot: A, request: POST /short-fenced_after_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &20 {slot: B, request: POST /short-fenced_after_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &22 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798794612.2170706, length: 0.7590558528900146}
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
          ports: &25 [12436, 18846, 21272, 27119, 33003, 33303, 33553, 33817, 35297, 35497, 36789, 36793, 37915, 37945, 40903, 41027, 41331, 41625, 41667, 42795, 43915, 45953]
          delay_queues: []
          has_unread_keys: false
      - plan: &36 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item da601fd00b854cafb8b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'da601fd00b854cafb8b68b6048791377', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item da601fd00b854cafb8b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'da601fd00b854cafb8b68b6048791377'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4739955bd11f495f96d\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "4739955bd11f495f96dd49574561a45d", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4739955bd11f495f96d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4739955bd11f495f96dd49574561a45d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &44
        - &53 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &119 [&54 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&55 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&56 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&57 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&58 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &59 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &60 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &61 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &62 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &45 [*20, *21]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798794613.1599166, length: 0.9886937141418457}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0e34798d34144affb2f\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "0e34798d34144affb2f46b03da4943f8", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0e34798d34144affb2f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0e34798d34144affb2f46b03da4943f8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 840c98767e524a2cbef\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "840c98767e524a2cbef39a3384408f4f", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 840c98767e524a2cbef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "840c98767e524a2cbef39a3384408f4f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *22
        logs: {}
        state:
          clock: {start: 1798794614.2777135, length: 0.9583206176757812}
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
      - &131
        Reference:
          plan: *36
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 42cee99339f2432baf4\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "42cee99339f2432baf4ebd10ce9e2efe", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 42cee99339f2432baf4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "42cee99339f2432baf4ebd10ce9e2efe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 23abd0c995114529894\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "23abd0c995114529894a6a33856067a2", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - *42
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 23abd0c995114529894\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "23abd0c995114529894a6a33856067a2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *22
          logs: {}
          state:
            clock: {start: 1798794617.0093505, length: 0.7207703590393066}
            changes:
            - *23
            - *24
            - {table: *7, row: ["11", "2"], count: 1}
            - {table: *7, row: ["12", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &142 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 897e42bbdbd245da905\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "897e42bbdbd245da90523c3035e3e154", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &149 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 35d1cc8309df459e90d\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "35d1cc8309df459e90d9cf5c40c0993c", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &150 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 35d1cc8309df459e90d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "35d1cc8309df459e90d9cf5c40c0993c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 897e42bbdbd245da905\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "897e42bbdbd245da90523c3035e3e154"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &151
            - *46
            - &148 [&80 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&81 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&82 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&83 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&84 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&85 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &161 [&86 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &160 [&87 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *35
            endings: *22
            logs: {}
            state:
              clock: {start: 1798794615.5506032, length: 1.3665776252746582}
              changes:
              - *23
              - *24
              - {table: *7, row: ["10", "2"], count: 1}
              - {table: *7, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &132
        Reference:
          plan: &47 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a5d2d196d3df4322a31\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a5d2d196d3df4322a31a4737df963ce4', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a5d2d196d3df4322a31\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a5d2d196d3df4322a31a4737df963ce4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace: &49
          - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &50 [*20]
          endings: &51 {B: *4}
          logs: {}
          state:
            clock: {start: 1798794619.160082, length: 0.3208024501800537}
            changes:
            - &52
              table: *5
              row: ["2", "4", "1"]
              count: 1
            - *24
            - {table: *7, row: ["15", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &133
        Reference:
          plan: *47
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 20c956ca6b31435da5b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "20c956ca6b31435da5bc44d50dcc10ad", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 20c956ca6b31435da5b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "20c956ca6b31435da5bc44d50dcc10ad"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798794619.5685825, length: 0.19824624061584473}
            changes:
            - *52
            - *24
            - {table: *7, row: ["16", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &134
        Reference:
          plan: *47
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f43a40eb45c64d7888b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'f43a40eb45c64d7888bda3e58588be13', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f43a40eb45c64d7888b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f43a40eb45c64d7888bda3e58588be13'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798794620.919902, length: 0.13331937789916992}
            changes:
            - *52
            - *24
            - {table: *7, row: ["17", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &135
        Reference:
          plan: *36
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0e91c5c6fdaa44d3a4d\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "0e91c5c6fdaa44d3a4dfae619107ec24", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 341273dc331f4d5e95d\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "341273dc331f4d5e95ddbb40985f14cf", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0e91c5c6fdaa44d3a4d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0e91c5c6fdaa44d3a4dfae619107ec24"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 341273dc331f4d5e95d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "341273dc331f4d5e95ddbb40985f14cf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &67 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace: &68
          - *53
          - [*54, 2]
          - [*55, 3]
          - [*56, 4]
          - [*57, 5]
          - [*58, 1]
          - *59
          - *60
          - *61
          - *62
          reached: 0
          exchanges: *45
          endings: *22
          logs: {}
          state:
            clock: {start: 1798794621.0812843, length: 0.456256628036499}
            changes:
            - *23
            - *24
            - {table: *7, row: ["18", "2"], count: 1}
            - {table: *7, row: ["19", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &136
        Reference:
          plan: *36
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6d9f11dac2084f3fb39\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "6d9f11dac2084f3fb39fd889f6949a07", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d9f11dac2084f3fb39\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d9f11dac2084f3fb39fd889f6949a07"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item eab647fabd0a47afb0b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'eab647fabd0a47afb0bdcd00cda3df2f', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - *42
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eab647fabd0a47afb0b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eab647fabd0a47afb0bdcd00cda3df2f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *22
          logs: {}
          state:
            clock: {start: 1798794621.6571653, length: 1.624159336090088}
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
      - &137
        Reference:
          plan: *36
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bf3efd289ae941c88aa\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'bf3efd289ae941c88aabcda32119681b', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e1974f73349c402f9d3\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'e1974f73349c402f9d33fdeb625b2b52', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *63
          - *64
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bf3efd289ae941c88aa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bf3efd289ae941c88aabcda32119681b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *65
          - *66
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e1974f73349c402f9d3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e1974f73349c402f9d33fdeb625b2b52'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *67
          trace: *68
          reached: 0
          exchanges: *35
          endings: *22
          logs: {}
          state:
            clock: {start: 1798794623.3774197, length: 0.3837611675262451}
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
      - &138
        Reference:
          plan: *26
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 03c700f2ab4d446a922\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "03c700f2ab4d446a922547959c689e92", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 131c607d081f459fa0c\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "131c607d081f459fa0c0d9022adb7e55", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - &145 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &146 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 03c700f2ab4d446a922\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "03c700f2ab4d446a922547959c689e92"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &147 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *32
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 131c607d081f459fa0c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "131c607d081f459fa0c0d9022adb7e55"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - *46
          - [*69, 2]
          - [*70, 3]
          - [*71, 4]
          - [*72, 5]
          - [*73, 1]
          - *74
          - *75
          - *76
          - *77
          reached: 0
          exchanges: *35
          endings: *22
          logs: {}
          state:
            clock: {start: 1798794623.8033142, length: 0.29825544357299805}
            changes:
            - *23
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
      - Schedule:
          run:
            plan: &88 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 23087a9a1d614700ad8\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "23087a9a1d614700ad81acadaf8186c4", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - {slot: B, statement: &78 {Redis: {name: SET, text: "SET shop:item 3bf102554dbf44388a5\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "3bf102554dbf44388a5f4aa072cbfa3e", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *78, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3bf102554dbf44388a5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3bf102554dbf44388a5f4aa072cbfa3e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &91 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &118 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 23087a9a1d614700ad8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "23087a9a1d614700ad81acadaf8186c4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *46
            - *79
            - &92 [*80, 3]
            - &93 [&100 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &155 [*81, 5]
            - &156 [*82, 6]
            - &157 [*83, 7]
            - &158 [*84, 8]
            - &94 [*85, 2]
            - [*86, 9]
            - &105 [*87, 10]
            reached: 1
            exchanges: &95 [{slot: A, request: POST /short-fenced_after_order, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *20]
            endings: &96 {A: &129 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *4}
            logs: {}
            state:
              clock: {start: 1798794617.902069, length: 1.1610908508300781}
              changes:
              - &97
                table: *5
                row: ["2", "4", "2"]
                count: 1
              - *24
              - {table: *7, row: ["13", "2"], count: 1}
              - {table: *7, row: ["14", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *88
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 38caec68926d4397bc6\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "38caec68926d4397bc60173ac79acae4", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - &89 {slot: B, statement: &90 {Redis: {name: SET, text: "SET shop:item 5e06c15a645f422790c\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "5e06c15a645f422790c84ad85640e33f", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *89
            - {slot: B, statement: *90, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e06c15a645f422790c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e06c15a645f422790c84ad85640e33f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *91
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 38caec68926d4397bc6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "38caec68926d4397bc60173ac79acae4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *46
            - *79
            - *92
            - *93
            - [&109 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &101 [*81, 6]
            - &102 [*82, 7]
            - &103 [*83, 8]
            - &104 [*84, 9]
            - *94
            - [*86, 10]
            - [*87, 11]
            reached: 1
            exchanges: *95
            endings: *96
            logs: {}
            state:
              clock: {start: 1798794624.1599422, length: 0.9572291374206543}
              changes:
              - *97
              - *24
              - {table: *7, row: ["26", "2"], count: 1}
              - {table: *7, row: ["27", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &153 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9c17e8acbdd84eff91b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "9c17e8acbdd84eff91bef6b756ab6ff6", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - *91
            - {slot: B, statement: &98 {Redis: {name: SET, text: "SET shop:item e91bc18dbeea476fb3d\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'e91bc18dbeea476fb3d97a35ab8ab4cf', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *98, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e91bc18dbeea476fb3d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e91bc18dbeea476fb3d97a35ab8ab4cf'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9c17e8acbdd84eff91b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9c17e8acbdd84eff91bef6b756ab6ff6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Ended: A}]
            trace:
            - *46
            - *79
            - *99
            - &154 [*80, 4]
            - [*100, 5]
            - *101
            - *102
            - *103
            - *104
            - &159 [*86, 3]
            - *105
            reached: 1
            exchanges: *95
            endings: *96
            logs: {}
            state:
              clock: {start: 1798794625.2796617, length: 0.6731433868408203}
              changes:
              - *97
              - *24
              - {table: *7, row: ["28", "2"], count: 1}
              - {table: *7, row: ["29", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item feb760b4ecb741ea934\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'feb760b4ecb741ea9347635b07874648', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item feb760b4ecb741ea934\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'feb760b4ecb741ea9347635b07874648'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &106 {slot: B, statement: &107 {Redis: {name: SET, text: "SET shop:item 3c9e9cfa5b744a17902\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "3c9e9cfa5b744a179027b6b9b95a8c3b", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *106
            - {slot: B, statement: *107, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3c9e9cfa5b744a17902\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3c9e9cfa5b744a179027b6b9b95a8c3b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *46
            - *79
            - *99
            - *108
            - &164 [*80, 5]
            - [*100, 6]
            - [*109, 7]
            - [*81, 8]
            - [*82, 9]
            - [*83, 10]
            - [*84, 11]
            - [*87, 4]
            reached: 1
            exchanges: *35
            endings: *22
            logs: {}
            state:
              clock: {start: 1798794626.0896623, length: 0.9323339462280273}
              changes:
              - *23
              - *24
              - {table: *7, row: ["30", "2"], count: 1}
              - {table: *7, row: ["31", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 295903091462472ea7c\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "295903091462472ea7c11fce838ff2a2", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &110 {Redis: {name: SET, text: "SET shop:item 377fbda3659d446d884\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "377fbda3659d446d884e591313d3521c", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *110, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 377fbda3659d446d884\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "377fbda3659d446d884e591313d3521c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 295903091462472ea7c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "295903091462472ea7c11fce838ff2a2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *53
            - [&120 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&121 {id: {actor: A, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&122 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&123 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&124 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&125 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&126 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&127 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&128 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *45
            endings: *22
            logs: {}
            state:
              clock: {start: 1798794627.0985346, length: 0.6943314075469971}
              changes:
              - *23
              - *24
              - {table: *7, row: ["32", "2"], count: 1}
              - {table: *7, row: ["33", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - &139
        Reference:
          plan: &111 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 00a51d2870854a87bf3\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "00a51d2870854a87bf30ba4a64e559b8", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - *28
          - *29
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 00a51d2870854a87bf3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "00a51d2870854a87bf30ba4a64e559b8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &112 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: &113
          - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &114 [*21]
          endings: &115 {A: *4}
          logs: {}
          state:
            clock: {start: 1798794628.6088574, length: 0.16391253471374512}
            changes:
            - *52
            - *24
            - {table: *7, row: ["36", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &140
        Reference:
          plan: *111
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 73e53a43087846198f0\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "73e53a43087846198f0226afe7d08417", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - *28
          - *29
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 73e53a43087846198f0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "73e53a43087846198f0226afe7d08417"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *112
          trace: *113
          reached: 0
          exchanges: *114
          endings: *115
          logs: {}
          state:
            clock: {start: 1798794628.8535914, length: 0.20644283294677734}
            changes:
            - *52
            - *24
            - {table: *7, row: ["37", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b34625e463484df5bac\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'b34625e463484df5bac24fcbe1ff4553', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - &116 {slot: A, statement: &117 {Redis: {name: SET, text: "SET shop:item ec3bf38cb3ae4fe6808\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'ec3bf38cb3ae4fe68083e7dadb0e4350', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *116
            - {slot: A, statement: *117, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - *42
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ec3bf38cb3ae4fe6808\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ec3bf38cb3ae4fe68083e7dadb0e4350'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b34625e463484df5bac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b34625e463484df5bac24fcbe1ff4553'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *53
            - *119
            - [*120, 3]
            - [*121, 4]
            - [{id: {actor: A, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [*122, 6]
            - [*123, 7]
            - [*124, 8]
            - [*125, 9]
            - [*126, 2]
            - [*127, 10]
            - [*128, 11]
            reached: 1
            exchanges: [{slot: B, request: POST /short-fenced_after_order, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}, *21]
            endings: {A: *4, B: *129}
            logs: {}
            state:
              clock: {start: 1798794627.8338819, length: 0.747650146484375}
              changes:
              - *97
              - *24
              - {table: *7, row: ["34", "2"], count: 1}
              - {table: *7, row: ["35", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'shop:item']
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[lease-expired, 2, {window_end: 'UPDATE items SET stock = stock - 1, fence = 1 WHERE id = 2 AND fence < 1', sources: &168 {was_tried: true, traces: [[*15, [{file: shop.py, line: 370, function: short_lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *130
        order_varies: false
        entries:
        - *131
        - *132
        - *133
        - *134
        - *135
        - *136
        - *137
        - *138
        - *139
        - *140
        - Reference:
            plan: *47
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e4f12a9a990d4dae9c9\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'e4f12a9a990d4dae9c9faa5ef6869e95', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - *39
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e4f12a9a990d4dae9c9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e4f12a9a990d4dae9c9faa5ef6869e95'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *48
            trace: *49
            reached: 0
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798794636.2997065, length: 0.2800638675689697}
              changes:
              - *52
              - *24
              - {table: *7, row: ["54", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *47
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4dae69d3bbf543ef965\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "4dae69d3bbf543ef9652a99c321a7135", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - *39
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4dae69d3bbf543ef965\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4dae69d3bbf543ef9652a99c321a7135"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *48
            trace: *49
            reached: 0
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798794637.1837916, length: 0.2654893398284912}
              changes:
              - *52
              - *24
              - {table: *7, row: ["57", "2"], count: 1}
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
          runs:
          - trial: {plan: *26, conditions: &141 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a776dcd4fd0740b987e\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a776dcd4fd0740b987ea3c249915bb12', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a776dcd4fd0740b987e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a776dcd4fd0740b987ea3c249915bb12'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1973c461a5854b44ad9\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "1973c461a5854b44ad996e4678e15385", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1973c461a5854b44ad9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1973c461a5854b44ad996e4678e15385"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *33
                trace: *34
                reached: 0
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798794632.5953028, length: 0.5986082553863525}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["46", "2"], count: 1}
                  - {table: *7, row: ["47", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *141
                  states: [[[Absent], [{Expiring: 393}]], [[{Expiring: 9918}], [{Expiring: 9906}]], [[{Expiring: 9894}], [{Expiring: 9874}]], [[{Expiring: 9849}], [{Expiring: 9846}]], [[{Expiring: 9826}], [Absent]], [[Absent], [{Expiring: 399}]], [[{Expiring: 9948}], [{Expiring: 9915}]], [[{Expiring: 9903}], [{Expiring: 9890}]], [[{Expiring: 9875}], [{Expiring: 9861}]], [[{Expiring: 9849}], [Absent]]]
            has_references: false
          - trial: {plan: *142, conditions: *141, is_replay: false}
            run:
              Ok:
                plan: *142
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a642ab9ca60143a28cd\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a642ab9ca60143a28cd2eff13c7a694d', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - &143 {slot: B, statement: &144 {Redis: {name: SET, text: "SET shop:item a471d49b457c489688b\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a471d49b457c489688bd61e732226828', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *143
                - *143
                - *143
                - {slot: B, statement: *144, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *145
                - *146
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a642ab9ca60143a28cd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a642ab9ca60143a28cd2eff13c7a694d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *147
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a471d49b457c489688b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a471d49b457c489688bd61e732226828'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *46
                - *148
                - [*100, 3]
                - [*109, 4]
                - [{id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                reached: 1
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798794633.2382698, length: 1.4508531093597412}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["48", "2"], count: 1}
                  - {table: *7, row: ["49", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *141
                  states:
                  - [[Absent], [{Expiring: 400}]]
                  - [[{Expiring: 9904}], [{Expiring: 9903}]]
                  - [[{Expiring: 9646}], [{Expiring: 9645}]]
                  - [[{Expiring: 9386}], [{Expiring: 9371}]]
                  - [[{Expiring: 9103}], [{Expiring: 9102}]]
                  - [[{Expiring: 8838}], [{Expiring: 8834}]]
                  - [[{Expiring: 8830}], [{Expiring: 8817}]]
                  - [[{Expiring: 8813}], [{Expiring: 8796}]]
                  - [[{Expiring: 8778}], [Absent]]
                  - [[Absent], [{Expiring: 400}]]
                  - [[{Expiring: 9924}], [{Expiring: 9923}]]
                  - [[{Expiring: 9920}], [{Expiring: 9906}]]
                  - [[{Expiring: 9902}], [{Expiring: 9885}]]
                  - [[{Expiring: 9871}], [Absent]]
            has_references: false
          - trial: {plan: *142, conditions: &152 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *142
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aa8ccc90196e4d1fb3f\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'aa8ccc90196e4d1fb3fda07c8b1caff0', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *149
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6a6ec68639dd42f3aab\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "6a6ec68639dd42f3aabd1e859008f959", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *150
                - *63
                - *64
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6a6ec68639dd42f3aab\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6a6ec68639dd42f3aabd1e859008f959"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - *66
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aa8ccc90196e4d1fb3f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aa8ccc90196e4d1fb3fda07c8b1caff0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: *151
                reached: 1
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798794634.7475383, length: 0.7749173641204834}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["50", "2"], count: 1}
                  - {table: *7, row: ["51", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *152
                  states: [[[Absent], [{Expiring: 399}]], [[Absent], [{Expiring: 396}]], [[{Expiring: 9932}], [{Expiring: 9903}]], [[{Expiring: 9871}], [{Expiring: 9840}]], [[{Expiring: 9828}], [{Expiring: 9805}]], [[{Expiring: 9791}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *153, conditions: *152, is_replay: false}
            run:
              Ok:
                plan: *153
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ba1f3af09f0046e1bbf\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'ba1f3af09f0046e1bbfe3be589e5b93b', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *91
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1d8651d51b8e4e68abd\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "1d8651d51b8e4e68abd1266d320f6c55", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1d8651d51b8e4e68abd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1d8651d51b8e4e68abd1266d320f6c55"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ba1f3af09f0046e1bbf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ba1f3af09f0046e1bbfe3be589e5b93b'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace:
                - *46
                - *79
                - *99
                - *154
                - *155
                - *156
                - *157
                - *158
                - *159
                - *160
                reached: 1
                exchanges: *95
                endings: *96
                logs: {}
                state:
                  clock: {start: 1798794635.5711029, length: 0.5962963104248047}
                  changes:
                  - *97
                  - *24
                  - {table: *7, row: ["52", "2"], count: 1}
                  - {table: *7, row: ["53", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *152
                  states: [[[Absent], [{Expiring: 400}]], [[{Expiring: 9947}], [{Expiring: 9942}]], [[{Expiring: 9937}], [{Expiring: 9926}]], [[Absent], [{Expiring: 391}]], [[{Expiring: 9906}], [{Expiring: 9901}]], [[{Expiring: 9893}], [{Expiring: 9879}]], [[{Expiring: 9860}], [{Expiring: 9834}]], [[{Expiring: 9805}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *88, conditions: *152, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ab3c070c410c4dbd9ac\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'ab3c070c410c4dbd9ac9ac583242efc7', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8fa4f971b1584d70bd9\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "8fa4f971b1584d70bd9685a2d7627041", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8fa4f971b1584d70bd9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8fa4f971b1584d70bd9685a2d7627041"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ab3c070c410c4dbd9ac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ab3c070c410c4dbd9ac9ac583242efc7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *46
                - *79
                - *92
                - [*81, 4]
                - [*82, 5]
                - [*83, 6]
                - [*84, 7]
                - *94
                - *161
                - *160
                reached: 1
                exchanges: *95
                endings: *96
                logs: {}
                state:
                  clock: {start: 1798794636.6940084, length: 0.39966821670532227}
                  changes:
                  - *97
                  - *24
                  - {table: *7, row: ["55", "2"], count: 1}
                  - {table: *7, row: ["56", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *152
                  states: [[[Absent], [{Expiring: 400}]], [[{Expiring: 9957}], [{Expiring: 9933}]], [[Absent], [{Expiring: 400}]], [[{Expiring: 9957}], [{Expiring: 9946}]], [[{Expiring: 9937}], [{Expiring: 9927}]], [[{Expiring: 9921}], [{Expiring: 9920}]], [[{Expiring: 9911}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &162 {order: [A, B], pauses: [*18, *13], swaps_workers: false}, conditions: *152, is_replay: false}
            run:
              Ok:
                plan: *162
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6d1c5bcf1e6844649bb\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "6d1c5bcf1e6844649bbae1c7ef8622be", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5f09777b1f4747cebbb\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "5f09777b1f4747cebbbeb5c77eb50fe3", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d1c5bcf1e6844649bb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d1c5bcf1e6844649bbae1c7ef8622be"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5f09777b1f4747cebbb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5f09777b1f4747cebbbeb5c77eb50fe3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
                trace:
                - *46
                - *79
                - *99
                - *154
                - *155
                - *156
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&165 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&166 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &167 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798794637.6038349, length: 0.5857152938842773}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["58", "2"], count: 1}
                  - {table: *7, row: ["59", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *152
                  states: [[[Absent], [{Expiring: 396}]], [[{Expiring: 9930}], [{Expiring: 9923}]], [[{Expiring: 9911}], [{Expiring: 9892}]], [[Absent], [{Expiring: 399}]], [[{Expiring: 9939}], [{Expiring: 9936}]], [[{Expiring: 9927}], [{Expiring: 9910}]], [[{Expiring: 9909}], [{Expiring: 9905}]], [[{Expiring: 9894}], [{Expiring: 9880}]], [[{Expiring: 9856}], [{Expiring: 9840}]], [[{Expiring: 9818}], [Absent]]]
            has_references: false
          - trial: {plan: &163 {order: [A, B], pauses: [*19, *11], swaps_workers: false}, conditions: *152, is_replay: false}
            run:
              Ok:
                plan: *163
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8b2fc069f30c4c729ae\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes "8b2fc069f30c4c729ae0df91df4a5bd3", [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8b2fc069f30c4c729ae\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8b2fc069f30c4c729ae0df91df4a5bd3"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a67706426bfa45a99f5\u2026 NX PX 400", arguments: [!bytes 'shop:item', !bytes 'a67706426bfa45a99f552fbbe93cd9d3', [78, 88], [80, 88], !bytes "400"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a67706426bfa45a99f5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a67706426bfa45a99f552fbbe93cd9d3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *46
                - *79
                - *99
                - *108
                - *164
                - [*165, 4]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*166, 8]
                - *167
                reached: 2
                exchanges: *35
                endings: *22
                logs: {}
                state:
                  clock: {start: 1798794638.3060827, length: 0.5738523006439209}
                  changes:
                  - *23
                  - *24
                  - {table: *7, row: ["60", "2"], count: 1}
                  - {table: *7, row: ["61", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *152
                  states: [[[Absent], [{Expiring: 391}]], [[{Expiring: 9937}], [{Expiring: 9934}]], [[{Expiring: 9920}], [{Expiring: 9901}]], [[{Expiring: 9886}], [{Expiring: 9876}]], [[Absent], [{Expiring: 400}]], [[{Expiring: 9940}], [{Expiring: 9918}]], [[{Expiring: 9879}], [{Expiring: 9863}]], [[{Expiring: 9845}], [{Expiring: 9813}]], [[{Expiring: 9794}], [{Expiring: 9783}]], [[{Expiring: 9770}], [Absent]]]
            has_references: false
        sources:
          "0": *168
          "3":
            was_tried: true
            traces: [[*18, [{file: shop.py, line: 384, function: fenced_sale, is_package: false}, {file: shop.py, line: 389, function: null, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
