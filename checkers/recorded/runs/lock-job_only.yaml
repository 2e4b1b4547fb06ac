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
      serial: &52
      - plan: &34 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5e27dcd7f09e4502882\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "5e27dcd7f09e4502882159563eeabedf", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 5e27dcd7f\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 5e27dcd7f09e4502882159563eeabedf'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &38 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker1, statement: &39 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: &40 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5e27dcd7f09e4502882\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5e27dcd7f09e4502882159563eeabedf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &3 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 03afc58b1cfa4d4383f\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "03afc58b1cfa4d4383f7b3be54a31620", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 03afc58b1\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 03afc58b1cfa4d4383f7b3be54a31620'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &61 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 03afc58b1cfa4d4383f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "03afc58b1cfa4d4383f7b3be54a31620"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace: &36
        - &41 [{id: &22 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [{id: &23 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [{id: &43 {actor: Worker, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &18 [{id: &44 {actor: Worker, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &19 [{id: &45 {actor: Worker, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &20 [{id: &46 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &21 [{id: &47 {actor: Worker, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &15 {actor: B, label: 2982580327, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &16 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &24 [{id: &72 {actor: Worker, label: 3463327077, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &25 [{id: &73 {actor: Worker, label: 860606716, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - &26 [{id: &74 {actor: Worker, label: 3734284756, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: &37 [&28 {slot: A, request: POST /job_only, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &27 {slot: B, request: POST /job_only, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &29 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *4}
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831569.1258266, length: 1.023390293121338}
          changes:
          - &30
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &31
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &32 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &33 [12159, 17696, 20612, 24802, 32877, 33529, 34673, 35305, 36605, 36929, 38369, 38455, 38797, 39157, 39409, 40103, 41221, 42213, 43343, 43493, 44089, 44541]
          delay_queues: []
          has_unread_keys: false
      - plan: &55 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6d00625bbada4ed3998\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6d00625bbada4ed3998eebff19188773", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 6d00625bb\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 6d00625bbada4ed3998eebff19188773'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - *10
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6d00625bbada4ed3998\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6d00625bbada4ed3998eebff19188773"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 901e7977f07e44b7a43\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "901e7977f07e44b7a43c253e8427b6aa", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 901e7977f\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 901e7977f07e44b7a43c253e8427b6aa'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 901e7977f07e44b7a43\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "901e7977f07e44b7a43c253e8427b6aa"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        events: &62 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - &63 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *17
        - *18
        - *19
        - *20
        - *21
        - &70 [{id: *22, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &71 [{id: *23, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - *24
        - *25
        - *26
        reached: 0
        exchanges: &75 [*27, *28]
        endings: *29
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831570.240408, length: 0.956881046295166}
          changes:
          - *30
          - *31
          - {table: *32, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7b1d040e47864bfea76\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "7b1d040e47864bfea7670588ec2ae243", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 7b1d040e4\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 7b1d040e47864bfea7670588ec2ae243'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - *10
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7b1d040e47864bfea76\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7b1d040e47864bfea7670588ec2ae243"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 24c9d28cbd824bc6a4d\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "24c9d28cbd824bc6a4d02daf21ce3bae", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 24c9d28cb\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 24c9d28cbd824bc6a4d02daf21ce3bae'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 24c9d28cbd824bc6a4d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "24c9d28cbd824bc6a4d02daf21ce3bae"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *29
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831571.2897136, length: 0.835517168045044}
          changes:
          - *30
          - *31
          - {table: *32, row: ["5", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &53
        Reference:
          plan: &48 {order: [A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cadb3a21d1a74be4981\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cadb3a21d1a74be49811907035d78ade', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded cadb3a21d\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded cadb3a21d1a74be49811907035d78ade'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &56 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &57 {slot: Worker2, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: Worker2, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cadb3a21d1a74be4981\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cadb3a21d1a74be49811907035d78ade'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: &49 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}]
          trace:
          - *41
          - *42
          - &65 [{id: *43, position: 2, pauses_before: 0, is_uncontended: false}, 2]
          - &66 [&82 {id: *44, position: 2, pauses_before: 0, is_uncontended: false}, 3]
          - &67 [&83 {id: *45, position: 2, pauses_before: 0, is_uncontended: false}, 4]
          - &68 [&84 {id: *46, position: 2, pauses_before: 0, is_uncontended: false}, 5]
          - &69 [&85 {id: *47, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          reached: 0
          exchanges: &50 [*28]
          endings: &51 {A: *4}
          logs: {}
          state:
            has_fetched_job: true
            clock: {start: 1798831572.8946292, length: 0.3222043514251709}
            changes:
            - *30
            - *31
            - {table: *32, row: ["7", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - &54
        Reference:
          plan: *48
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fa5657b0def24e01a8e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fa5657b0def24e01a8ef3c310906c0ef', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded fa5657b0d\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded fa5657b0def24e01a8ef3c310906c0ef'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - *9
          - *10
          - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fa5657b0def24e01a8e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fa5657b0def24e01a8ef3c310906c0ef'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          events: *49
          trace:
          - *41
          - *42
          - *17
          - *18
          - *19
          - *20
          - *21
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            has_fetched_job: true
            clock: {start: 1798831573.274403, length: 0.3203749656677246}
            changes:
            - *30
            - *31
            - {table: *32, row: ["8", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b5e693f991c74a55a06\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b5e693f991c74a55a068dc6e88ee524d', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded b5e693f99\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded b5e693f991c74a55a068dc6e88ee524d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5d5124b0c1a04c06b1a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "5d5124b0c1a04c06b1a6b5bd71cb9f79", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *9
            - *10
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b5e693f991c74a55a06\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b5e693f991c74a55a068dc6e88ee524d'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
            trace:
            - *41
            - *42
            - *17
            - [&89 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - [&90 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &91 [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &92 [&110 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &93 [&111 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            reached: 1
            exchanges: &79 [*28, {slot: B, request: POST /job_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &80 {A: *4, B: &86 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831572.2891552, length: 0.5627148151397705}
              changes:
              - *30
              - *31
              - {table: *32, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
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
        serial: *52
        order_varies: false
        entries:
        - *53
        - *54
        - Reference:
            plan: *55
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0d0aa6967bfe40a3a5c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "0d0aa6967bfe40a3a5cb256875c751ca", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 0d0aa6967\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 0d0aa6967bfe40a3a5cb256875c751ca'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - *58
            - *59
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0d0aa6967bfe40a3a5c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0d0aa6967bfe40a3a5cb256875c751ca"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 71d0f830f672450e93c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "71d0f830f672450e93c4a4e2175be337", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 71d0f830f\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 71d0f830f672450e93c4a4e2175be337'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &76 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *61, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 71d0f830f672450e93c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "71d0f830f672450e93c4a4e2175be337"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: *62
            trace:
            - *63
            - *64
            - *65
            - *66
            - *67
            - *68
            - *69
            - *70
            - *71
            - [{id: *72, position: 1, pauses_before: 0, is_uncontended: false}, 10]
            - [{id: *73, position: 1, pauses_before: 0, is_uncontended: false}, 11]
            - [{id: *74, position: 1, pauses_before: 0, is_uncontended: false}, 12]
            reached: 0
            exchanges: *75
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831580.4088957, length: 0.7321681976318359}
              changes:
              - *30
              - *31
              - {table: *32, row: ["19", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fafc1a0073194ca5b22\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fafc1a0073194ca5b223dbcf53a9b659', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded fafc1a007\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded fafc1a0073194ca5b223dbcf53a9b659'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - *58
            - *59
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fafc1a0073194ca5b22\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fafc1a0073194ca5b223dbcf53a9b659'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 15593c6e72ed4bf2abc\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "15593c6e72ed4bf2abc58aaddb71b73d", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 15593c6e7\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 15593c6e72ed4bf2abc58aaddb71b73d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            - *77
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15593c6e72ed4bf2abc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15593c6e72ed4bf2abc58aaddb71b73d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *78
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831581.2250302, length: 0.8021345138549805}
              changes:
              - *30
              - *31
              - {table: *32, row: ["20", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3b3a6f2ebaaa4b02982\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "3b3a6f2ebaaa4b02982486bdc96f1771", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 3b3a6f2eb\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 3b3a6f2ebaaa4b02982486bdc96f1771'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0976642f65c0496d889\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "0976642f65c0496d8893fd8df5d7f740", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *59
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3b3a6f2ebaaa4b02982\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3b3a6f2ebaaa4b02982486bdc96f1771"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
            trace:
            - *41
            - *42
            - [{id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 3]
            - [{id: *43, position: 3, pauses_before: 0, is_uncontended: false}, 2]
            - [{id: *44, position: 3, pauses_before: 0, is_uncontended: false}, 4]
            - [{id: *45, position: 3, pauses_before: 0, is_uncontended: false}, 5]
            - [{id: *46, position: 3, pauses_before: 0, is_uncontended: false}, 6]
            - [{id: *47, position: 3, pauses_before: 0, is_uncontended: false}, 7]
            reached: 0
            exchanges: *79
            endings: *80
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831582.0850902, length: 0.4984171390533447}
              changes:
              - *30
              - *31
              - {table: *32, row: ["21", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0a88408a390d41e494b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "0a88408a390d41e494be89449aec1995", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 0a88408a3\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 0a88408a390d41e494be89449aec1995'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 10bbfcf2c02e4051936\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "10bbfcf2c02e40519363dd6dbe1cb73a", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *8
            - *9
            - *10
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0a88408a390d41e494b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0a88408a390d41e494be89449aec1995"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
            trace:
            - *63
            - *64
            - [{id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 3]
            - *65
            - [*82, 4]
            - [*83, 5]
            - [*84, 6]
            - [*85, 7]
            reached: 0
            exchanges: [*27, {slot: A, request: POST /job_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: {A: *86, B: *4}
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831582.6420643, length: 0.42749786376953125}
              changes:
              - *30
              - *31
              - {table: *32, row: ["22", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *34, conditions: &87 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *34
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b606afc41157434b9a7\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b606afc41157434b9a7415dfc0da9b43', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded b606afc41\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded b606afc41157434b9a7415dfc0da9b43'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - *10
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b606afc41157434b9a7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b606afc41157434b9a7415dfc0da9b43'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *11
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 697acd9709f84dd2aa3\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "697acd9709f84dd2aa305114a277af37", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 697acd970\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 697acd9709f84dd2aa305114a277af37'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *12
                - *13
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 697acd9709f84dd2aa3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "697acd9709f84dd2aa305114a277af37"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831575.8787098, length: 0.7430930137634277}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 19986}]], [[{Expiring: 19975}], [{Expiring: 19955}]], [[{Expiring: 19881}], [{Expiring: 19878}]], [[{Expiring: 19873}], [{Expiring: 19857}]], [[{Expiring: 19853}], [{Expiring: 19851}]], [[{Expiring: 19846}], [{Expiring: 19845}]], [[{Expiring: 19842}], [Absent]], [[Absent], [{Expiring: 19990}]], [[{Expiring: 19983}], [{Expiring: 19971}]], [[{Expiring: 19908}], [{Expiring: 19905}]], [[{Expiring: 19904}], [{Expiring: 19896}]], [[{Expiring: 19883}], [Absent]]]
            has_references: false
          - trial: {plan: &88 {order: [A, Worker, Worker, B], pauses: [*23], swaps_workers: false}, conditions: *87, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ae9a174b1ea14c949e5\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'ae9a174b1ea14c949e54d6dfd63ffbe3', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded ae9a174b1\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded ae9a174b1ea14c949e54d6dfd63ffbe3'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 12ba492cae2f4ec089c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "12ba492cae2f4ec089cb35961b0ede4a", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *38, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *39, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ae9a174b1ea14c949e5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ae9a174b1ea14c949e54d6dfd63ffbe3'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}]
                trace:
                - *41
                - &95 [*89, 2]
                - &96 [{id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [*90, 4]
                - *91
                - *92
                - *93
                reached: 1
                exchanges: *79
                endings: *80
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831576.661166, length: 0.4284214973449707}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 19999}]], [[{Expiring: 19947}], [{Expiring: 19938}]], [[{Expiring: 19925}], [{Expiring: 19903}]], [[{Expiring: 19843}], [{Expiring: 19833}]], [[{Expiring: 19827}], [{Expiring: 19821}]], [[{Expiring: 19816}], [{Expiring: 19803}]], [[{Expiring: 19802}], [{Expiring: 19795}]], [[{Expiring: 19788}], [Absent]]]
            has_references: false
          - trial: {plan: *88, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6f7fe44a904846c8b3f\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "6f7fe44a904846c8b3fbc5a48ecb0867", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 6f7fe44a9\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 6f7fe44a904846c8b3fbc5a48ecb0867'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7a79f8c3770e46c39e3\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "7a79f8c3770e46c39e37a6a27fe503ab", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 7a79f8c37\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 7a79f8c3770e46c39e37a6a27fe503ab'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *38, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *39, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 7a79f8c3770e46c39e3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "7a79f8c3770e46c39e37a6a27fe503ab"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *94
                - *76
                - *77
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 6f7fe44a904846c8b3f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "6f7fe44a904846c8b3fbc5a48ecb0867"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *78
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *95
                - [&100 {id: *16, position: 3, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *43, position: 2, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *44, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *45, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - [&102 {id: *46, position: 2, pauses_before: 1, is_uncontended: false}, 7]
                - [&103 {id: *47, position: 2, pauses_before: 1, is_uncontended: false}, 8]
                - *96
                - [&101 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&104 {id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&105 {id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831577.1253445, length: 1.016284465789795}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 19992}]], [[Absent], [{Expiring: 19998}]], [[{Expiring: 19991}], [{Expiring: 19977}]], [[{Expiring: 19921}], [{Expiring: 19917}]], [[{Expiring: 19901}], [{Expiring: 19894}]], [[{Expiring: 19885}], [{Expiring: 19883}]], [[{Expiring: 19874}], [{Expiring: 19865}]], [[{Expiring: 19855}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &98 {order: [A, Worker, Worker, B], pauses: [*47, *16], swaps_workers: false}
              conditions: *97
              is_replay: false
            run:
              Ok:
                plan: *98
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b56bb0c058974b1cb28\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b56bb0c058974b1cb28b9d9bdf2da5cb', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded b56bb0c05\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded b56bb0c058974b1cb28b9d9bdf2da5cb'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - *58
                - *59
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b56bb0c058974b1cb28\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b56bb0c058974b1cb28b9d9bdf2da5cb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 43093a295de842b6afb\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "43093a295de842b6afb917c4179eb676", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 43093a295\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 43093a295de842b6afb917c4179eb676'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *60
                - *76
                - *77
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 43093a295de842b6afb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "43093a295de842b6afb917c4179eb676"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *78
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: Worker2}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Answered: 8}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *42
                - *65
                - *66
                - *67
                - *68
                - [*89, 7]
                - [{id: *47, position: 2, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *16, position: 3, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *72, position: 1, pauses_before: 2, is_uncontended: false}, 10]
                - [{id: *73, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *74, position: 1, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831578.1763685, length: 1.0053796768188477}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 19992}]], [[{Expiring: 19984}], [{Expiring: 19976}]], [[{Expiring: 19933}], [{Expiring: 19918}]], [[{Expiring: 19912}], [{Expiring: 19905}]], [[{Expiring: 19902}], [{Expiring: 19894}]], [[{Expiring: 19891}], [{Expiring: 19888}]], [[Absent], [{Expiring: 19995}]], [[{Expiring: 19987}], [{Expiring: 19984}]], [[{Expiring: 19614}], [{Expiring: 19600}]], [[{Expiring: 19548}], [{Expiring: 19540}]], [[{Expiring: 19536}], [{Expiring: 19528}]], [[{Expiring: 19506}], [Absent]]]
            has_references: false
          - trial: {plan: &99 {order: [A, Worker, Worker, B], pauses: [*46], swaps_workers: false}, conditions: *97, is_replay: false}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9ace76b2891e4228a0f\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "9ace76b2891e4228a0f87657d7bcaa84", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 9ace76b28\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 9ace76b2891e4228a0f87657d7bcaa84'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - *58
                - *59
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 86ee10f43e8242c5bd2\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "86ee10f43e8242c5bd2c2c68e9d6093e", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded 86ee10f43\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded 86ee10f43e8242c5bd2c2c68e9d6093e'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *38, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *39, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9ace76b2891e4228a0f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9ace76b2891e4228a0f87657d7bcaa84"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *40, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 86ee10f43e8242c5bd2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "86ee10f43e8242c5bd2c2c68e9d6093e"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *78
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
                trace:
                - *41
                - *42
                - *65
                - *66
                - *67
                - &106 [*89, 6]
                - &108 [*100, 7]
                - [*101, 8]
                - [{id: &109 {actor: Worker, label: 3930722962, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - &107 [*102, 5]
                - [*103, 10]
                - [{id: &112 {actor: Worker, label: 2716631783, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [*104, 13]
                - [*105, 14]
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831579.271799, length: 1.0536599159240723}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["17", "1"], count: 1}
                  - {table: *32, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states:
                  - [[Absent], [{Expiring: 19996}]]
                  - [[{Expiring: 19994}], [{Expiring: 19991}]]
                  - [[{Expiring: 19909}], [{Expiring: 19907}]]
                  - [[{Expiring: 19903}], [{Expiring: 19893}]]
                  - [[{Expiring: 19891}], [{Expiring: 19889}]]
                  - [[Absent], [{Expiring: 19997}]]
                  - [[{Expiring: 19981}], [{Expiring: 19970}]]
                  - [[{Expiring: 19885}], [{Expiring: 19878}]]
                  - [[{Expiring: 19874}], [{Expiring: 19866}]]
                  - [[{Expiring: 19836}], [{Expiring: 19825}]]
                  - [[{Expiring: 19807}], [{Expiring: 19803}]]
                  - [[{Expiring: 19443}], [{Expiring: 19426}]]
                  - [[{Expiring: 19420}], [{Expiring: 19411}]]
                  - [[{Expiring: 19398}], [Absent]]
            has_references: true
          - trial: {plan: *99, conditions: *87, is_replay: false}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fa57060468054b51bd0\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fa57060468054b51bd0fa2d87f89cfa4', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded fa5706046\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded fa57060468054b51bd0fa2d87f89cfa4'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *57
                - *58
                - *59
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 92eb1cb1f1c046b48bc\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "92eb1cb1f1c046b48bc3dc35615137ab", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fa57060468054b51bd0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fa57060468054b51bd0fa2d87f89cfa4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *94
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 7}]
                trace:
                - *41
                - *42
                - *65
                - *66
                - *67
                - *106
                - *107
                - [*103, 7]
                reached: 1
                exchanges: *79
                endings: *80
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831583.1643116, length: 0.4608500003814697}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["23", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 19996}]], [[{Expiring: 19987}], [{Expiring: 19978}]], [[{Expiring: 19904}], [{Expiring: 19902}]], [[{Expiring: 19896}], [{Expiring: 19876}]], [[{Expiring: 19864}], [{Expiring: 19856}]], [[{Expiring: 19804}], [{Expiring: 19803}]], [[{Expiring: 19784}], [{Expiring: 19783}]], [[{Expiring: 19776}], [Absent]]]
            has_references: false
          - trial: {plan: *99, conditions: *97, is_replay: true}
            run:
              Ok:
                plan: *99
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cdbf8be5c6b7411fb88\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cdbf8be5c6b7411fb88bacead4acaed6', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded cdbf8be5c\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded cdbf8be5c6b7411fb88bacead4acaed6'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - *10
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f587c29f05e3423d8fb\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'f587c29f05e3423d8fb1fb16679911a5', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs unguarded f587c29f0\u2026", arguments: [!bytes 'jobs', !bytes 'unguarded f587c29f05e3423d8fb1fb16679911a5'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *38, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *39, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cdbf8be5c6b7411fb88\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cdbf8be5c6b7411fb88bacead4acaed6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *40, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f587c29f05e3423d8fb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f587c29f05e3423d8fb1fb16679911a5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
                trace:
                - *41
                - *42
                - *17
                - *18
                - *19
                - *106
                - *108
                - [{id: *72, position: 2, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *109, position: 2, pauses_before: 1, is_uncontended: false}, 9]
                - [*110, 5]
                - [*111, 10]
                - [{id: *112, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: *73, position: 2, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: *74, position: 2, pauses_before: 1, is_uncontended: false}, 14]
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831583.6543999, length: 0.9489302635192871}
                  changes:
                  - *30
                  - *31
                  - {table: *32, row: ["24", "1"], count: 1}
                  - {table: *32, row: ["25", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *33
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states:
                  - [[Absent], [{Expiring: 19999}]]
                  - [[{Expiring: 19997}], [{Expiring: 19995}]]
                  - [[{Expiring: 19930}], [{Expiring: 19918}]]
                  - [[{Expiring: 19910}], [{Expiring: 19904}]]
                  - [[{Expiring: 19892}], [{Expiring: 19886}]]
                  - [[Absent], [{Expiring: 19998}]]
                  - [[{Expiring: 19992}], [{Expiring: 19989}]]
                  - [[{Expiring: 19894}], [{Expiring: 19892}]]
                  - [[{Expiring: 19878}], [{Expiring: 19870}]]
                  - [[{Expiring: 19851}], [{Expiring: 19842}]]
                  - [[{Expiring: 19825}], [{Expiring: 19821}]]
                  - [[{Expiring: 19462}], [{Expiring: 19455}]]
                  - [[{Expiring: 19448}], [{Expiring: 19447}]]
                  - [[{Expiring: 19432}], [Absent]]
            has_references: true
        sources:
          "0": {was_tried: true, traces: [[*22, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 421, function: job_only, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*43, [&114 {file: shop.py, line: 43, function: stock, is_package: false}, &115 {file: shop.py, line: 53, function: unguarded, is_package: false}, &113 {file: shop.py, line: 495, function: null, is_package: false}]], [*44, [&116 {file: shop.py, line: 57, function: unguarded, is_package: false}, *113]]]
            naming_table: [[3463327077, *114], [3463327077, *115], [3930722962, *116]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
