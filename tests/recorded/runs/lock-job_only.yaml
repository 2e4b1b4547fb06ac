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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [14, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &50
      - plan: &35 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cfb95cf1cea84b92bba\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cfb95cf1cea84b92bba303875c9eecee', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded cfb95cf1c\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded cfb95cf1cea84b92bba303875c9eecee'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &54 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker1, statement: &55 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: &56 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cfb95cf1cea84b92bba\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cfb95cf1cea84b92bba303875c9eecee'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &2 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded d9fbbcc75\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d9fbbcc757f04062999\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'd9fbbcc757f04062999b9fba9fc98f4d', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded d9fbbcc75\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded d9fbbcc757f04062999b9fba9fc98f4d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &89 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d9fbbcc757f04062999\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd9fbbcc757f04062999b9fba9fc98f4d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 8}]
        trace: &37
        - &39 [{id: &23 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &24 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &18 [&59 {id: &67 {actor: Worker, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &19 [&60 {id: &46 {actor: Worker, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &20 [&61 {id: &47 {actor: Worker, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &21 [&62 {id: &48 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &22 [&63 {id: &49 {actor: Worker, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - &68 [{id: &16 {actor: B, label: 2982580327, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &69 [{id: &17 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - &25 [{id: &70 {actor: Worker, label: 3463327077, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 11]
        - &26 [{id: &71 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &27 [{id: &72 {actor: Worker, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: &38 [&29 {slot: A, request: POST /job_only, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &28 {slot: B, request: POST /job_only, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &30 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798795083.853783, length: 1.9741079807281494}
          changes:
          - &31
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &32
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &33 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [12542, 20879, 22263, 29412, 33361, 33823, 34435, 37257, 37943, 38315, 39899, 40127, 41381, 41431, 42983, 43073, 43991, 44085, 44981, 44985, 45515, 46065]
          delay_queues: []
          has_unread_keys: false
      - plan: &53 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1f37b6705efb49dbb36\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1f37b6705efb49dbb368d77be173b467", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 1f37b6705\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 1f37b6705efb49dbb368d77be173b467'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - *10
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1f37b6705efb49dbb36\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1f37b6705efb49dbb368d77be173b467"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded 9800ad43e\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9800ad43ee094582928\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "9800ad43ee094582928ad387f8fad3c4", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 9800ad43e\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 9800ad43ee094582928ad387f8fad3c4'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9800ad43ee094582928\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9800ad43ee094582928ad387f8fad3c4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - *15
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 8}]
        trace:
        - &82 [&57 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &83 [&58 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *18
        - *19
        - *20
        - *21
        - *22
        - &64 [{id: *23, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &65 [{id: *24, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - *25
        - *26
        - *27
        reached: 0
        exchanges: &66 [*28, *29]
        endings: *30
        logs: {}
        state:
          clock: {start: 1798795085.926165, length: 2.065032958984375}
          changes:
          - *31
          - *32
          - {table: *33, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b54aaf911de6426dbc6\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b54aaf911de6426dbc601c47e0e9daf3', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded b54aaf911\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded b54aaf911de6426dbc601c47e0e9daf3'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - *10
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b54aaf911de6426dbc6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b54aaf911de6426dbc601c47e0e9daf3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded dea88b274\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item dea88b27414c4c42a9a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'dea88b27414c4c42a9a5017ed29becbb', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded dea88b274\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded dea88b27414c4c42a9a5017ed29becbb'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dea88b27414c4c42a9a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dea88b27414c4c42a9a5017ed29becbb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - *15
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *30
        logs: {}
        state:
          clock: {start: 1798795088.0752647, length: 2.0888872146606445}
          changes:
          - *31
          - *32
          - {table: *33, row: ["5", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &51
        Reference:
          plan: &41 {order: [A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 89052bae70be45b3b25\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "89052bae70be45b3b2584b061e5eb70b", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 89052bae7\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 89052bae70be45b3b2584b061e5eb70b'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - *9
          - *10
          - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 89052bae70be45b3b25\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "89052bae70be45b3b2584b061e5eb70b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - *15
          events: &42 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}]
          trace: &43
          - *39
          - *40
          - *18
          - *19
          - *20
          - *21
          - *22
          reached: 0
          exchanges: &44 [*29]
          endings: &45 {A: *4}
          logs: {}
          state:
            clock: {start: 1798795092.2922046, length: 1.0029582977294922}
            changes:
            - *31
            - *32
            - {table: *33, row: ["7", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - &52
        Reference:
          plan: *41
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 27d743a7ef584ad3886\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "27d743a7ef584ad3886c2baefb191d19", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 27d743a7e\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 27d743a7ef584ad3886c2baefb191d19'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - *9
          - *10
          - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 27d743a7ef584ad3886\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "27d743a7ef584ad3886c2baefb191d19"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798795093.345677, length: 0.8904399871826172}
            changes:
            - *31
            - *32
            - {table: *33, row: ["8", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*46], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 12cad036236f4bf1a27\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "12cad036236f4bf1a27ddbb30a53b11b", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 12cad0362\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 12cad036236f4bf1a27ddbb30a53b11b'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - &122 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cf5f65b1ad204dd0ba4\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cf5f65b1ad204dd0ba42dc4b87adaaa3', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *9
            - *10
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 12cad036236f4bf1a27\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "12cad036236f4bf1a27ddbb30a53b11b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}]
            trace:
            - *39
            - *40
            - *18
            - [&88 {id: *16, position: 3, pauses_before: 1, is_uncontended: false}, 5]
            - [&92 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&93 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&94 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&95 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            reached: 1
            exchanges: &79 [*29, {slot: B, request: POST /job_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &80 {A: *4, B: &84 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798795090.38191, length: 1.8063714504241943}
              changes:
              - *31
              - *32
              - {table: *33, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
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
        serial: *50
        order_varies: false
        entries:
        - *51
        - *52
        - Reference:
            plan: *53
            fault: null
            steps:
            - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 216db2678be04e358b0\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "216db2678be04e358b0eadbb46744218", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 216db2678\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 216db2678be04e358b0eadbb46744218'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *54, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *55, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *56, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 216db2678be04e358b0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "216db2678be04e358b0eadbb46744218"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "jobs unguarded a88a0c3a4\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a88a0c3a41e647f191c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'a88a0c3a41e647f191cc05d8124ff525', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded a88a0c3a4\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded a88a0c3a41e647f191cc05d8124ff525'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a88a0c3a41e647f191c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a88a0c3a41e647f191cc05d8124ff525'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 8}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
            trace:
            - [*57, 1]
            - [*58, 2]
            - [*59, 3]
            - [*60, 4]
            - [*61, 5]
            - [*62, 6]
            - [*63, 7]
            - *64
            - *65
            - *25
            - *26
            - *27
            reached: 0
            exchanges: *66
            endings: *30
            logs: {}
            state:
              clock: {start: 1798795108.7467675, length: 1.6016685962677002}
              changes:
              - *31
              - *32
              - {table: *33, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6564fcb256d54074bef\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6564fcb256d54074befb667f31edf133", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 6564fcb25\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 6564fcb256d54074befb667f31edf133'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *9
            - *10
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6564fcb256d54074bef\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6564fcb256d54074befb667f31edf133"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded f94bd1df6\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f94bd1df65834c478bd\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'f94bd1df65834c478bd3de113087d505', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded f94bd1df6\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded f94bd1df65834c478bd3de113087d505'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f94bd1df65834c478bd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f94bd1df65834c478bd3de113087d505'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            events: &85 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
            trace:
            - *39
            - *40
            - &74 [{id: *67, position: 2, pauses_before: 0, is_uncontended: false}, 2]
            - &104 [&75 {id: *46, position: 2, pauses_before: 0, is_uncontended: false}, 3]
            - &105 [&76 {id: *47, position: 2, pauses_before: 0, is_uncontended: false}, 4]
            - &123 [&77 {id: *48, position: 2, pauses_before: 0, is_uncontended: false}, 5]
            - [&78 {id: *49, position: 2, pauses_before: 0, is_uncontended: false}, 6]
            - *68
            - *69
            - [{id: *70, position: 2, pauses_before: 0, is_uncontended: false}, 11]
            - [{id: *71, position: 2, pauses_before: 0, is_uncontended: false}, 12]
            - [{id: *72, position: 2, pauses_before: 0, is_uncontended: false}, 13]
            reached: 0
            exchanges: *38
            endings: *30
            logs: {}
            state:
              clock: {start: 1798795110.369887, length: 2.0781984329223633}
              changes:
              - *31
              - *32
              - {table: *33, row: ["19", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bcf6548370bc4130a3a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'bcf6548370bc4130a3a1fddb64831280', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded bcf654837\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded bcf6548370bc4130a3a1fddb64831280'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6f06e869c8424d96826\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6f06e869c8424d96826cc89faeb103f3", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *8
            - *9
            - *10
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bcf6548370bc4130a3a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bcf6548370bc4130a3a1fddb64831280'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
            trace:
            - *39
            - *40
            - [{id: *16, position: 1, pauses_before: 0, is_uncontended: false}, 3]
            - *74
            - [*75, 4]
            - [*76, 5]
            - [*77, 6]
            - [*78, 7]
            reached: 0
            exchanges: *79
            endings: *80
            logs: {}
            state:
              clock: {start: 1798795112.4771512, length: 0.8399617671966553}
              changes:
              - *31
              - *32
              - {table: *33, row: ["20", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a8e24b2e5f6e46eb956\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'a8e24b2e5f6e46eb956943e133232448', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded a8e24b2e5\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded a8e24b2e5f6e46eb956943e133232448'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &100 {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *54, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 61988ecb1e9241e2a4a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "61988ecb1e9241e2a4aaa7295b9b298e", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &101 {slot: Worker2, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &102 {slot: Worker2, statement: *56, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &103 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a8e24b2e5f6e46eb956\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a8e24b2e5f6e46eb956943e133232448'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            - *81
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
            trace:
            - *82
            - *83
            - [{id: *23, position: 1, pauses_before: 0, is_uncontended: false}, 3]
            - [{id: *67, position: 3, pauses_before: 0, is_uncontended: false}, 2]
            - [{id: *46, position: 3, pauses_before: 0, is_uncontended: false}, 4]
            - [{id: *47, position: 3, pauses_before: 0, is_uncontended: false}, 5]
            - [{id: *48, position: 3, pauses_before: 0, is_uncontended: false}, 6]
            - [{id: *49, position: 3, pauses_before: 0, is_uncontended: false}, 7]
            reached: 0
            exchanges: [*28, {slot: A, request: POST /job_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: {A: *84, B: *4}
            logs: {}
            state:
              clock: {start: 1798795113.3439927, length: 1.119084358215332}
              changes:
              - *31
              - *32
              - {table: *33, row: ["21", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *35, conditions: &86 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *35
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0066fbc241514d0da8c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "0066fbc241514d0da8c18ce094a57968", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 0066fbc24\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 0066fbc241514d0da8c18ce094a57968'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - *10
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0066fbc241514d0da8c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0066fbc241514d0da8c18ce094a57968"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded ea9c99fe6\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ea9c99fe67ab4cb8abf\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'ea9c99fe67ab4cb8abfc002839607a3e', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded ea9c99fe6\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded ea9c99fe67ab4cb8abfc002839607a3e'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *12
                - *13
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ea9c99fe67ab4cb8abf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ea9c99fe67ab4cb8abfc002839607a3e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                events: *85
                trace: *37
                reached: 0
                exchanges: *38
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798795100.4659202, length: 1.8228085041046143}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 20000}]], &98 [[{Expiring: 19997}], [{Expiring: 19995}]], [[{Expiring: 19902}], [{Expiring: 19894}]], [[{Expiring: 19887}], [{Expiring: 19876}]], [[{Expiring: 19851}], [{Expiring: 19849}]], [[{Expiring: 19835}], [{Expiring: 19831}]], [[{Expiring: 19814}], [Absent]], [[Absent], [{Expiring: 19996}]], [[{Expiring: 19994}], [{Expiring: 19980}]], [[{Expiring: 19912}], [{Expiring: 19902}]], [[{Expiring: 19900}], [{Expiring: 19882}]], [[{Expiring: 19879}], [Absent]]]
            has_references: false
          - trial: {plan: &87 {order: [A, Worker, Worker, B], pauses: [*24], swaps_workers: false}, conditions: *86, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6d1ecc6bc6a948d4b01\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6d1ecc6bc6a948d4b0172c8ab9fcdd28", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs unguarded 6d1ecc6bc\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 6d1ecc6bc\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 6d1ecc6bc6a948d4b0172c8ab9fcdd28'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f686b4d31e3c4199aad\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'f686b4d31e3c4199aad45c92742fffee', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *54, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *55, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *56, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d1ecc6bc6a948d4b01\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d1ecc6bc6a948d4b0172c8ab9fcdd28"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &90 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *73
                events: [{Answered: 0}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 4}]
                trace:
                - *39
                - &91 [*88, 3]
                - [&96 {id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: *67, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *46, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *47, position: 2, pauses_before: 1, is_uncontended: false}, 7]
                - [&107 {id: *48, position: 2, pauses_before: 1, is_uncontended: false}, 8]
                - [&108 {id: *49, position: 2, pauses_before: 1, is_uncontended: false}, 9]
                reached: 1
                exchanges: *79
                endings: *80
                logs: {}
                state:
                  clock: {start: 1798795102.320531, length: 2.0899481773376465}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 19996}]], [[{Expiring: 19494}], [{Expiring: 19491}]], [[{Expiring: 19022}], [{Expiring: 19010}]], [[{Expiring: 18741}], [{Expiring: 18739}]], [[{Expiring: 18737}], [{Expiring: 18729}]], [[{Expiring: 18727}], [{Expiring: 18725}]], [[{Expiring: 18723}], [{Expiring: 18723}]], [[{Expiring: 18714}], [Absent]]]
            has_references: false
          - trial: {plan: *87, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e105539d8a874864b1c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e105539d8a874864b1c45d3fbbeacb08', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded e105539d8\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded e105539d8a874864b1c45d3fbbeacb08'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs unguarded e105539d8\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6d29d7006e45495cbc7\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6d29d7006e45495cbc727c6e6f97f2fe", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 6d29d7006\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 6d29d7006e45495cbc727c6e6f97f2fe'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *54, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *55, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *56, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d29d7006e45495cbc7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d29d7006e45495cbc727c6e6f97f2fe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &119 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &120 {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *89, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &121 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e105539d8a874864b1c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e105539d8a874864b1c45d3fbbeacb08'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *90
                - *81
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 10}]
                trace:
                - *39
                - *91
                - [&106 {id: *17, position: 3, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [*92, 6]
                - [*93, 7]
                - [*94, 8]
                - [*95, 9]
                - [*96, 1]
                - [&113 {id: *70, position: 2, pauses_before: 1, is_uncontended: false}, 11]
                - [&116 {id: *71, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [&117 {id: *72, position: 2, pauses_before: 1, is_uncontended: false}, 13]
                reached: 1
                exchanges: *38
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798795104.4277117, length: 2.3759288787841797}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 19999}]], [[Absent], [{Expiring: 20000}]], *98, [[{Expiring: 19959}], [{Expiring: 19958}]], [[{Expiring: 19953}], [{Expiring: 19947}]], [[{Expiring: 19946}], [{Expiring: 19941}]], [[{Expiring: 19933}], [{Expiring: 19931}]], [[{Expiring: 19921}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &99 {order: [A, Worker, Worker, B], pauses: [*48], swaps_workers: false}, conditions: *97, is_replay: false}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item aa7e65253ba3433fa5b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'aa7e65253ba3433fa5b0ea55d72904ab', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded aa7e65253\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded aa7e65253ba3433fa5b0ea55d72904ab'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - *103
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 007c1699c8124c02b3a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "007c1699c8124c02b3a042643ebf7c12", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 007c1699c\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 007c1699c8124c02b3a042643ebf7c12'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *55, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aa7e65253ba3433fa5b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aa7e65253ba3433fa5b0ea55d72904ab'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &109 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *56, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 007c1699c8124c02b3a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "007c1699c8124c02b3a042643ebf7c12"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
                trace:
                - *39
                - *40
                - *74
                - *104
                - *105
                - &110 [*88, 6]
                - &112 [*106, 7]
                - [{id: *70, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: &114 {actor: Worker, label: 3930722962, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - &111 [*107, 5]
                - [*108, 10]
                - [{id: &115 {actor: Worker, label: 2716631783, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: *71, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                reached: 1
                exchanges: *38
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798795106.8262885, length: 1.8955647945404053}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["16", "1"], count: 1}
                  - {table: *33, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states:
                  - [[Absent], [{Expiring: 20000}]]
                  - [[{Expiring: 19998}], [{Expiring: 19997}]]
                  - [[{Expiring: 19747}], [{Expiring: 19745}]]
                  - [[{Expiring: 19744}], [{Expiring: 19737}]]
                  - [[{Expiring: 19733}], [{Expiring: 19724}]]
                  - [[Absent], [{Expiring: 20000}]]
                  - [[{Expiring: 19997}], [{Expiring: 19986}]]
                  - [[{Expiring: 19970}], [{Expiring: 19960}]]
                  - [[{Expiring: 19958}], [{Expiring: 19953}]]
                  - [[{Expiring: 19932}], [{Expiring: 19922}]]
                  - [[{Expiring: 19916}], [{Expiring: 19912}]]
                  - [[{Expiring: 19429}], [{Expiring: 19422}]]
                  - [[{Expiring: 19421}], [{Expiring: 19421}]]
                  - [[{Expiring: 19417}], [Absent]]
            has_references: true
          - trial: {plan: *99, conditions: *86, is_replay: false}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 745b722ab07645878ba\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "745b722ab07645878ba5e2b0bbd3e79f", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 745b722ab\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 745b722ab07645878ba5e2b0bbd3e79f'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - *103
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 528b07458a084303808\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "528b07458a084303808709251dd50cd3", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *73
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 745b722ab07645878ba\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "745b722ab07645878ba5e2b0bbd3e79f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *109
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 8}]
                trace:
                - *39
                - *40
                - *74
                - *104
                - *105
                - *110
                - *111
                - [*108, 8]
                reached: 1
                exchanges: *79
                endings: *80
                logs: {}
                state:
                  clock: {start: 1798795114.530199, length: 1.6077842712402344}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 20000}]], [[{Expiring: 19991}], [{Expiring: 19980}]], [[{Expiring: 19736}], [{Expiring: 19729}]], [[{Expiring: 19727}], [{Expiring: 19720}]], [[{Expiring: 19714}], [{Expiring: 19712}]], [[{Expiring: 19436}], [{Expiring: 19427}]], [[{Expiring: 19180}], [{Expiring: 19179}]], [[{Expiring: 19173}], [Absent]]]
            has_references: false
          - trial: {plan: *99, conditions: *97, is_replay: true}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bc2ab631e1d944fbbb5\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'bc2ab631e1d944fbbb53cecc77bddd73', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded bc2ab631e\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded bc2ab631e1d944fbbb53cecc77bddd73'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - *10
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 20a8e24c548540f09f5\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "20a8e24c548540f09f55dac5271162e2", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 20a8e24c5\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 20a8e24c548540f09f55dac5271162e2'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *55, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bc2ab631e1d944fbbb5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bc2ab631e1d944fbbb53cecc77bddd73'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                - {slot: Worker2, statement: *56, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 20a8e24c548540f09f5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "20a8e24c548540f09f55dac5271162e2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
                trace:
                - *39
                - *40
                - *18
                - *19
                - *20
                - *110
                - *112
                - [*113, 8]
                - [{id: *114, position: 2, pauses_before: 1, is_uncontended: false}, 9]
                - [*94, 5]
                - [*95, 10]
                - [{id: *115, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [*116, 13]
                - [*117, 14]
                reached: 1
                exchanges: *38
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798795116.1571085, length: 1.7206590175628662}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["23", "1"], count: 1}
                  - {table: *33, row: ["24", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states:
                  - [[Absent], [{Expiring: 19999}]]
                  - [[{Expiring: 19998}], [{Expiring: 19993}]]
                  - [[{Expiring: 19963}], [{Expiring: 19960}]]
                  - [[{Expiring: 19949}], [{Expiring: 19943}]]
                  - [[{Expiring: 19942}], [{Expiring: 19941}]]
                  - [[Absent], [{Expiring: 20000}]]
                  - [[{Expiring: 19989}], [{Expiring: 19986}]]
                  - [[{Expiring: 19957}], [{Expiring: 19955}]]
                  - [[{Expiring: 19949}], [{Expiring: 19937}]]
                  - [[{Expiring: 19925}], [{Expiring: 19920}]]
                  - [[{Expiring: 19913}], [{Expiring: 19912}]]
                  - [[{Expiring: 19421}], [{Expiring: 19412}]]
                  - [[{Expiring: 19411}], [{Expiring: 19409}]]
                  - [[{Expiring: 19407}], [Absent]]
            has_references: true
          - trial:
              plan: &118 {order: [A, Worker, Worker, B], pauses: [*49, *17], swaps_workers: false}
              conditions: *97
              is_replay: false
            run:
              Ok:
                plan: *118
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e1067f0afa7c420b96d\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e1067f0afa7c420b96d6f6ddba190c42', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded e1067f0af\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded e1067f0afa7c420b96d6f6ddba190c42'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - *103
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e1067f0afa7c420b96d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e1067f0afa7c420b96d6f6ddba190c42'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2e67945ee5194168b7c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "2e67945ee5194168b7c040190c6e8c9e", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 2e67945ee\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 2e67945ee5194168b7c040190c6e8c9e'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs unguarded 2e67945ee\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *119
                - *120
                - *121
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2e67945ee5194168b7c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2e67945ee5194168b7c040190c6e8c9e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *122
                - *81
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: Worker2}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 10}]
                trace:
                - *39
                - *40
                - *74
                - *104
                - *105
                - *123
                - [*88, 7]
                - [{id: *49, position: 2, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *17, position: 3, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *70, position: 2, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *71, position: 2, pauses_before: 2, is_uncontended: false}, 12]
                - [{id: *72, position: 2, pauses_before: 2, is_uncontended: false}, 13]
                reached: 2
                exchanges: *38
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798795117.9344182, length: 2.535583972930908}
                  changes:
                  - *31
                  - *32
                  - {table: *33, row: ["25", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *34
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 20000}]], [[{Expiring: 19996}], [{Expiring: 19991}]], [[{Expiring: 19741}], [{Expiring: 19740}]], [[{Expiring: 19738}], [{Expiring: 19733}]], [[{Expiring: 19731}], [{Expiring: 19720}]], [[{Expiring: 19719}], [{Expiring: 19719}]], [[Absent], [{Expiring: 19993}]], [[{Expiring: 19772}], [{Expiring: 19771}]], [[{Expiring: 19074}], [{Expiring: 19073}]], [[{Expiring: 18788}], [{Expiring: 18776}]], [[{Expiring: 18775}], [{Expiring: 18775}]], [[{Expiring: 18773}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*23, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 421, function: job_only, is_package: false}]]], naming_table: []}
          "3":
            was_tried: true
            traces: [[*46, [&124 {file: shop.py, line: 57, function: unguarded, is_package: false}, {file: shop.py, line: 448, function: null, is_package: false}]]]
            naming_table: [[3930722962, *124]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
