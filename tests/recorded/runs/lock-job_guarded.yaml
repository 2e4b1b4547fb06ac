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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [12, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &72
      - plan: &28 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker2, statement: &2 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4be296b4c8ca4fa0874\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "4be296b4c8ca4fa0874654e15b17f9b6", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 4be296b4c8c\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 4be296b4c8ca4fa0874654e15b17f9b6'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: Worker1, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: Worker1, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4be296b4c8ca4fa0874\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4be296b4c8ca4fa0874654e15b17f9b6"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "jobs guarded 156b19e3f37\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 156b19e3f37c42da91b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "156b19e3f37c42da91be0748d2e105bc", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 156b19e3f37\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 156b19e3f37c42da91be0748d2e105bc'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &54 {Written: {matched: 0, changed: 0}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 156b19e3f37c42da91b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "156b19e3f37c42da91be0748d2e105bc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 0}]
        trace:
        - [&33 {id: &16 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&34 {id: &17 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&12 {id: &47 {actor: Worker, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - [&13 {id: &48 {actor: Worker, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - [&14 {id: &49 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - [&15 {id: &50 {actor: Worker, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - &57 [&39 {id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &40 [{id: &11 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &18 [{id: &51 {actor: Worker, label: 1729283829, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - &19 [{id: &52 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 11]
        - &20 [{id: &53 {actor: Worker, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: &41 [&22 {slot: A, request: POST /job_guarded, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &21 {slot: B, request: POST /job_guarded, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &23 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793449.0522206, length: 1.8618533611297607}
          changes:
          - &24
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &25
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &26 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [14744, 16699, 20315, 27776, 33327, 36021, 36455, 36793, 37669, 37693, 37813, 38161, 38409, 38469, 39293, 39915, 41579, 42629, 43649, 44351, 45065, 46375]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 687a81d2173a4a8db35\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "687a81d2173a4a8db35002da9ab91bd1", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 687a81d2173\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 687a81d2173a4a8db35002da9ab91bd1'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: Worker1, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 687a81d2173a4a8db35\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "687a81d2173a4a8db35002da9ab91bd1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded c3dc830b268\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c3dc830b268e46bc8be\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'c3dc830b268e46bc8be011b7eeba98f7', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded c3dc830b268\u2026", arguments: [!bytes 'jobs', !bytes 'guarded c3dc830b268e46bc8be011b7eeba98f7'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *8
        - *9
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c3dc830b268e46bc8be\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c3dc830b268e46bc8be011b7eeba98f7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 7}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &35 [*12, 2]
        - &36 [*13, 3]
        - &37 [*14, 4]
        - &38 [*15, 5]
        - [{id: *16, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *17, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - *18
        - *19
        - *20
        reached: 0
        exchanges: [*21, *22]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798793451.051811, length: 2.126964569091797}
          changes:
          - *24
          - *25
          - {table: *26, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fb013b1aeced46f79df\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fb013b1aeced46f79df3eeee86bf1c95', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded fb013b1aece\u2026", arguments: [!bytes 'jobs', !bytes 'guarded fb013b1aeced46f79df3eeee86bf1c95'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fb013b1aeced46f79df\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fb013b1aeced46f79df3eeee86bf1c95'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded dcd60114e55\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item dcd60114e55046d1b11\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'dcd60114e55046d1b11a1b38d25c9a83', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded dcd60114e55\u2026", arguments: [!bytes 'jobs', !bytes 'guarded dcd60114e55046d1b11a1b38d25c9a83'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *8
        - *9
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dcd60114e55046d1b11\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dcd60114e55046d1b11a1b38d25c9a83'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 9}, {Answered: 6}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - &55 [*33, 0]
        - &56 [*34, 1]
        - *35
        - *36
        - *37
        - *38
        - [*39, 7]
        - *40
        - *18
        - *19
        - *20
        reached: 0
        exchanges: *41
        endings: *23
        logs: {}
        state:
          clock: {start: 1798793453.2302272, length: 1.675225019454956}
          changes:
          - *24
          - *25
          - {table: *26, row: ["5", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 75a051d577234262b1c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "75a051d577234262b1c71f323658011c", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9424606f17004ad7be4\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "9424606f17004ad7be4dcc5e532a9eb4", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 9424606f170\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 9424606f17004ad7be4dcc5e532a9eb4'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - *44
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9424606f17004ad7be4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9424606f17004ad7be4dcc5e532a9eb4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "jobs guarded 75a051d5772\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 75a051d5772\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 75a051d577234262b1c71f323658011c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *8
            - *9
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 75a051d577234262b1c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "75a051d577234262b1c71f323658011c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Paused: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 0}, {Answered: 9}, {Answered: 7}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace:
            - [&70 {id: *10, position: 3, pauses_before: 1, is_uncontended: false}, 1]
            - [&97 {id: *11, position: 3, pauses_before: 1, is_uncontended: false}, 2]
            - [&119 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&111 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&112 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&113 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 0]
            - [&71 {id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&104 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &105 [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &106 [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            reached: 1
            exchanges: *41
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793455.0695453, length: 1.5484676361083984}
              changes:
              - *24
              - *25
              - {table: *26, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &73
        Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 74bbe3e8272f431a88f\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "74bbe3e8272f431a88f9f77876a982cf", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 74bbe3e8272\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 74bbe3e8272f431a88f9f77876a982cf'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &58 {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: Worker2, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 74bbe3e8272f431a88f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "74bbe3e8272f431a88f9f77876a982cf"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded e9a29ebbb32\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &118 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e9a29ebbb3234ec8ba0\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e9a29ebbb3234ec8ba01232da6f19fa4', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded e9a29ebbb32\u2026", arguments: [!bytes 'jobs', !bytes 'guarded e9a29ebbb3234ec8ba01232da6f19fa4'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &94 {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &95 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e9a29ebbb3234ec8ba0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e9a29ebbb3234ec8ba01232da6f19fa4'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          events: &77 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 7}]
          trace: &78
          - *55
          - *56
          - *35
          - *36
          - *37
          - *38
          - *57
          - *40
          - *18
          - *19
          - *20
          reached: 0
          exchanges: *41
          endings: *23
          logs: {}
          state:
            clock: {start: 1798793459.2197568, length: 2.612967014312744}
            changes:
            - *24
            - *25
            - {table: *26, row: ["8", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &74
        Reference:
          plan: &62 {order: [A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item add94e9ed63f4717993\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'add94e9ed63f4717993f78c1c02029da', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded add94e9ed63\u2026", arguments: [!bytes 'jobs', !bytes 'guarded add94e9ed63f4717993f78c1c02029da'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *58
          - *59
          - *32
          - *60
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item add94e9ed63f4717993\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'add94e9ed63f4717993f78c1c02029da'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *61
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}]
          trace:
          - *55
          - *56
          - &64 [{id: *47, position: 2, pauses_before: 0, is_uncontended: false}, 2]
          - &65 [{id: *48, position: 2, pauses_before: 0, is_uncontended: false}, 3]
          - [&66 {id: *49, position: 2, pauses_before: 0, is_uncontended: false}, 5]
          - [&67 {id: *50, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          reached: 0
          exchanges: &68 [*22]
          endings: &69 {A: *4}
          logs: {}
          state:
            clock: {start: 1798793461.9552145, length: 1.5678236484527588}
            changes:
            - *24
            - *25
            - {table: *26, row: ["9", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &75
        Reference:
          plan: *62
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e79fe9f2f2914fb3935\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e79fe9f2f2914fb393599a0cd1cbd2e5', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded e79fe9f2f29\u2026", arguments: [!bytes 'jobs', !bytes 'guarded e79fe9f2f2914fb393599a0cd1cbd2e5'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *58
          - *59
          - *60
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e79fe9f2f2914fb3935\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e79fe9f2f2914fb393599a0cd1cbd2e5'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - *46
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}]
          trace:
          - *55
          - *56
          - *64
          - *65
          - [*66, 4]
          - [*67, 5]
          reached: 0
          exchanges: *68
          endings: *69
          logs: {}
          state:
            clock: {start: 1798793463.587102, length: 1.4250459671020508}
            changes:
            - *24
            - *25
            - {table: *26, row: ["10", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &80 {order: [A, Worker, Worker, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c341f073c23e42789d4\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'c341f073c23e42789d49ff42519ba228', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded c341f073c23\u2026", arguments: [!bytes 'jobs', !bytes 'guarded c341f073c23e42789d49ff42519ba228'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs guarded c341f073c23\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &93 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7a1fb9f097ed4cb1b6c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "7a1fb9f097ed4cb1b6cca2e8597b96b3", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &82 {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: Worker2, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c341f073c23e42789d4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c341f073c23e42789d49ff42519ba228'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 0}, {Paused: 1}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 3}]
            trace:
            - *55
            - &85 [*70, 4]
            - &86 [*71, 1]
            - [&87 {id: *47, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - [&88 {id: *48, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - [&89 {id: *49, position: 2, pauses_before: 1, is_uncontended: false}, 7]
            - [&90 {id: *50, position: 2, pauses_before: 1, is_uncontended: false}, 8]
            reached: 1
            exchanges: &91 [*22, {slot: B, request: POST /job_guarded, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &92 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793456.688286, length: 2.3638198375701904}
              changes:
              - *24
              - *25
              - {table: *26, row: ["7", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *72
        order_varies: false
        entries:
        - *73
        - *74
        - *75
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *28, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *28
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item c9047b57ce5f48799cc\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'c9047b57ce5f48799cc69952e1b32017', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded c9047b57ce5\u2026", arguments: [!bytes 'jobs', !bytes 'guarded c9047b57ce5f48799cc69952e1b32017'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item c9047b57ce5f48799cc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'c9047b57ce5f48799cc69952e1b32017'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded fdd723ffae7\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *76
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fdd723ffae754bdeba1\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fdd723ffae754bdeba1c74a89aea4661', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded fdd723ffae7\u2026", arguments: [!bytes 'jobs', !bytes 'guarded fdd723ffae754bdeba1c74a89aea4661'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *8
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fdd723ffae754bdeba1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fdd723ffae754bdeba1c74a89aea4661'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *61
                events: *77
                trace: *78
                reached: 0
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793472.024561, length: 2.5277163982391357}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 19996}]], [[{Expiring: 19981}], [{Expiring: 19947}]], [[{Expiring: 19862}], [{Expiring: 19851}]], [[{Expiring: 19826}], [{Expiring: 19817}]], [[{Expiring: 19802}], [{Expiring: 19793}]], [[{Expiring: 19779}], [Absent]], [[Absent], [{Expiring: 19992}]], [[{Expiring: 19958}], [{Expiring: 19952}]], [[{Expiring: 19848}], [{Expiring: 19844}]], [[{Expiring: 19830}], [{Expiring: 19825}]], [[{Expiring: 19804}], [Absent]]]
            has_references: false
          - trial: {plan: *80, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ef4555f6a8c64b17846\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'ef4555f6a8c64b1784656ad2e3815154', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded ef4555f6a8c\u2026", arguments: [!bytes 'jobs', !bytes 'guarded ef4555f6a8c64b1784656ad2e3815154'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &81 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded ef4555f6a8c\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ed9ce418102646a8bdd\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'ed9ce418102646a8bdd767a5b33e9448', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *81
                - *82
                - *83
                - *84
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ef4555f6a8c64b17846\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ef4555f6a8c64b1784656ad2e3815154'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *63
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 5}]
                trace:
                - *55
                - *85
                - *86
                - &98 [*87, 6]
                - &99 [*88, 7]
                - &100 [*89, 8]
                - &101 [*90, 9]
                reached: 1
                exchanges: *91
                endings: *92
                logs: {}
                state:
                  clock: {start: 1798793474.643855, length: 2.9501445293426514}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [{Expiring: 19993}]], [[{Expiring: 19271}], [{Expiring: 19250}]], [[{Expiring: 18618}], [{Expiring: 18590}]], [[{Expiring: 18218}], [{Expiring: 18187}]], [[{Expiring: 18174}], [{Expiring: 18156}]], [[{Expiring: 18123}], [{Expiring: 18119}]], [[{Expiring: 18093}], [Absent]]]
            has_references: false
          - trial: {plan: *80, conditions: &102 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8b25b2e7055b46a5a8c\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "8b25b2e7055b46a5a8cea8741a6b695c", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 8b25b2e7055\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 8b25b2e7055b46a5a8cea8741a6b695c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs guarded 3a62096d9a7\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *93
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3a62096d9a7e4ec8886\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "3a62096d9a7e4ec8886f920c12ccbdfa", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 3a62096d9a7\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 3a62096d9a7e4ec8886f920c12ccbdfa'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *82
                - *83
                - *84
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3a62096d9a7e4ec8886\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3a62096d9a7e4ec8886f920c12ccbdfa"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs guarded 8b25b2e7055\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *93
                - *94
                - *95
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8b25b2e7055b46a5a8c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8b25b2e7055b46a5a8cea8741a6b695c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *96
                - *32
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 2}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 3}, {Answered: 1}, {Answered: 10}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 11}]
                trace:
                - *55
                - *85
                - &109 [*97, 5]
                - *98
                - *99
                - *100
                - *101
                - *86
                - [&110 {id: *51, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [&114 {id: *52, position: 2, pauses_before: 1, is_uncontended: false}, 13]
                - [&115 {id: *53, position: 2, pauses_before: 1, is_uncontended: false}, 14]
                reached: 1
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793477.8053784, length: 4.027063369750977}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19979}]], [[Absent], [{Expiring: 19994}]], [[{Expiring: 19979}], [{Expiring: 19964}]], [[{Expiring: 19526}], [{Expiring: 19508}]], [[{Expiring: 19497}], [{Expiring: 19488}]], [[{Expiring: 19484}], [{Expiring: 19470}]], [[{Expiring: 19447}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &103 {order: [A, Worker, Worker, B], pauses: [*49], swaps_workers: false}, conditions: *102, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8dbb167247664a708a1\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "8dbb167247664a708a1988c954a09ae7", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 8dbb1672476\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 8dbb167247664a708a1988c954a09ae7'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - *59
                - *60
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded 3b9d1237e32\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b9d1237e3284cfabd3\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "3b9d1237e3284cfabd318ac760ceb067", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 3b9d1237e32\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 3b9d1237e3284cfabd318ac760ceb067'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &122 {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8dbb167247664a708a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8dbb167247664a708a1988c954a09ae7"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &123 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &117 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 3b9d1237e3284cfabd3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "3b9d1237e3284cfabd318ac760ceb067"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - &108 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 6}, {Answered: 7}, {Answered: 5}, {Ended: B}, {Waited: 8}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 10}]
                trace:
                - *55
                - *56
                - *64
                - *65
                - [*70, 6]
                - [*97, 7]
                - [*104, 8]
                - [*89, 4]
                - *101
                - *105
                - *106
                reached: 1
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793481.947869, length: 3.102346897125244}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19991}]], [[{Expiring: 19981}], [{Expiring: 19945}]], [[{Expiring: 19589}], [{Expiring: 19568}]], [[{Expiring: 19529}], [{Expiring: 19507}]], [[Absent], [{Expiring: 19972}]], [[{Expiring: 19957}], [{Expiring: 19904}]], [[{Expiring: 19786}], [{Expiring: 19768}]], [[{Expiring: 19741}], [{Expiring: 19733}]], [[{Expiring: 19703}], [{Expiring: 19692}]], [[{Expiring: 19080}], [{Expiring: 19078}]], [[{Expiring: 19061}], [Absent]]]
            has_references: false
          - trial: {plan: &107 {order: [A, Worker, Worker, B], pauses: [*48], swaps_workers: false}, conditions: *102, is_replay: false}
            run:
              Ok:
                plan: *107
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1625bbb120024355ad2\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1625bbb120024355ad236765de915e5d", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 1625bbb1200\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 1625bbb120024355ad236765de915e5d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1731353dd8fd4c67b5e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1731353dd8fd4c67b5e4cbcfffc270f1", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 1731353dd8f\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 1731353dd8fd4c67b5e4cbcfffc270f1'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1625bbb120024355ad2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1625bbb120024355ad236765de915e5d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1731353dd8fd4c67b5e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1731353dd8fd4c67b5e4cbcfffc270f1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *108
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 9}]
                trace:
                - *55
                - *56
                - *35
                - *85
                - *109
                - [*110, 6]
                - [*111, 3]
                - [*112, 7]
                - [*113, 8]
                - [*114, 10]
                - [*115, 11]
                reached: 1
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793485.0996833, length: 2.5526769161224365}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19994}]], [[{Expiring: 19980}], [{Expiring: 19963}]], [[{Expiring: 19843}], [{Expiring: 19821}]], [[Absent], [{Expiring: 19998}]], [[{Expiring: 19993}], [{Expiring: 19981}]], [[{Expiring: 19906}], [{Expiring: 19889}]], [[{Expiring: 19821}], [{Expiring: 19789}]], [[{Expiring: 19716}], [{Expiring: 19706}]], [[{Expiring: 19690}], [{Expiring: 19689}]], [[{Expiring: 19086}], [{Expiring: 19066}]], [[{Expiring: 19028}], [Absent]]]
            has_references: false
          - trial: {plan: &116 {order: [A, Worker, Worker, B], pauses: [*47], swaps_workers: false}, conditions: *102, is_replay: false}
            run:
              Ok:
                plan: *116
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 16184a520394421480b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "16184a520394421480bacb94f65df31c", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 16184a52039\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 16184a520394421480bacb94f65df31c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *54, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8ce6db0310f44c01b12\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "8ce6db0310f44c01b12ec044042551cd", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "jobs guarded 8ce6db0310f\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 8ce6db0310f\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 8ce6db0310f44c01b12ec044042551cd'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *117
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8ce6db0310f44c01b12\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8ce6db0310f44c01b12ec044042551cd"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *118
                - *60
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 16184a520394421480b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "16184a520394421480bacb94f65df31c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *108
                - *46
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Paused: 2}, {LockExpired: Worker2}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 10}]
                trace:
                - *55
                - *56
                - [*70, 3]
                - *109
                - [*119, 6]
                - [*111, 7]
                - [*112, 8]
                - [*113, 9]
                - [*110, 2]
                - [*114, 11]
                - [*115, 12]
                reached: 1
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793487.7676265, length: 2.60910964012146}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19994}]], [[{Expiring: 19973}], [{Expiring: 19953}]], [[Absent], [{Expiring: 19979}]], [[{Expiring: 19952}], [{Expiring: 19933}]], [[{Expiring: 19792}], [{Expiring: 19762}]], [[{Expiring: 19734}], [{Expiring: 19719}]], [[{Expiring: 19706}], [{Expiring: 19703}]], [[{Expiring: 19676}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &120 {order: [A, Worker, Worker, B], pauses: [*47, *47], swaps_workers: false}
              conditions: *102
              is_replay: false
            run:
              Ok:
                plan: *120
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 134951c375884a5fb87\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "134951c375884a5fb87ff123d8d330c5", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 134951c3758\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 134951c375884a5fb87ff123d8d330c5'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "jobs guarded fbd27e5612a\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *42
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fbd27e5612a04fc0852\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'fbd27e5612a04fc08528c74649d971f2', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded fbd27e5612a\u2026", arguments: [!bytes 'jobs', !bytes 'guarded fbd27e5612a04fc08528c74649d971f2'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *54, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *43
                - *44
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 134951c375884a5fb87\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "134951c375884a5fb87ff123d8d330c5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fbd27e5612a04fc0852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fbd27e5612a04fc08528c74649d971f2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *96
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Paused: 3}, {LockExpired: Worker1}, {Answered: 4}, {Answered: 5}, {Answered: 2}, {Ended: B}, {Paused: 6}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Answered: 11}, {Answered: 12}, {Answered: 10}]
                trace:
                - *55
                - *56
                - *85
                - *109
                - [{id: *47, position: 1, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *48, position: 1, pauses_before: 2, is_uncontended: false}, 7]
                - [{id: *49, position: 1, pauses_before: 2, is_uncontended: false}, 8]
                - [&125 {id: *50, position: 1, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *51, position: 2, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *52, position: 2, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *53, position: 2, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793490.5512226, length: 2.7414700984954834}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19998}]], [[{Expiring: 19941}], [{Expiring: 19869}]], [[Absent], [{Expiring: 19983}]], [[{Expiring: 19978}], [{Expiring: 19962}]], [[{Expiring: 19831}], [{Expiring: 19807}]], [[{Expiring: 19796}], [{Expiring: 19783}]], [[{Expiring: 19763}], [{Expiring: 19751}]], [[{Expiring: 19737}], [{Expiring: 19726}]], [[{Expiring: 19114}], [{Expiring: 19107}]], [[{Expiring: 19096}], [{Expiring: 19080}]], [[{Expiring: 19064}], [Absent]]]
            has_references: false
          - trial:
              plan: &121 {order: [A, Worker, Worker, B], pauses: [*48, *48], swaps_workers: false}
              conditions: *102
              is_replay: false
            run:
              Ok:
                plan: *121
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 05e78454317049a3a1b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "05e78454317049a3a1b145bdaec73b78", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 05e78454317\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 05e78454317049a3a1b145bdaec73b78'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - *59
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded 556200635bd\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 556200635bde4646882\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "556200635bde4646882fa14358fcdf60", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 556200635bd\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 556200635bde4646882fa14358fcdf60'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *122
                - *60
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 05e78454317049a3a1b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "05e78454317049a3a1b145bdaec73b78"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *123
                - *117
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 556200635bde4646882\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "556200635bde4646882fa14358fcdf60"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *108
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Ended: B}, {Waited: 7}, {Paused: 3}, {Answered: 3}, {Answered: 8}, {Answered: 7}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 10}]
                trace:
                - *55
                - *56
                - *64
                - [*70, 5]
                - [*97, 6]
                - [*104, 7]
                - [{id: *48, position: 2, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *49, position: 2, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *50, position: 2, pauses_before: 2, is_uncontended: false}, 9]
                - [&126 {id: *52, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                - [&127 {id: *53, position: 1, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793493.446173, length: 2.8968820571899414}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19993}]], [[{Expiring: 19972}], [{Expiring: 19967}]], [[{Expiring: 19627}], [{Expiring: 19604}]], [[Absent], [{Expiring: 19995}]], [[{Expiring: 19989}], [{Expiring: 19958}]], [[{Expiring: 19839}], [{Expiring: 19822}]], [[{Expiring: 19724}], [{Expiring: 19708}]], [[{Expiring: 19672}], [{Expiring: 19652}]], [[{Expiring: 19639}], [{Expiring: 19631}]], [[{Expiring: 19019}], [{Expiring: 18972}]], [[{Expiring: 18936}], [Absent]]]
            has_references: false
          - trial:
              plan: &124 {order: [A, Worker, Worker, B], pauses: [*50, *11], swaps_workers: false}
              conditions: *102
              is_replay: false
            run:
              Ok:
                plan: *124
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cf373ad52344420ca47\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cf373ad52344420ca47abee673e1a46e', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded cf373ad5234\u2026", arguments: [!bytes 'jobs', !bytes 'guarded cf373ad52344420ca47abee673e1a46e'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cf373ad52344420ca47\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cf373ad52344420ca47abee673e1a46e'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *76
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cae4260878e34a72a1e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cae4260878e34a72a1efa606843e041c', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded cae4260878e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded cae4260878e34a72a1efa606843e041c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "jobs guarded cae4260878e\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *76
                - *8
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cae4260878e34a72a1e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cae4260878e34a72a1efa606843e041c'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *61
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 10}]
                trace:
                - *55
                - *56
                - *35
                - *36
                - *37
                - [*70, 7]
                - [*125, 5]
                - [{id: *11, position: 3, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *51, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                - [*126, 12]
                - [*127, 13]
                reached: 2
                exchanges: *41
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793496.529337, length: 3.068354368209839}
                  changes:
                  - *24
                  - *25
                  - {table: *26, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *102
                  states: [[[Absent], [{Expiring: 19988}]], [[{Expiring: 19977}], [{Expiring: 19964}]], [[{Expiring: 19905}], [{Expiring: 19885}]], [[{Expiring: 19870}], [{Expiring: 19849}]], [[{Expiring: 19840}], [{Expiring: 19835}]], [[Absent], [{Expiring: 19989}]], [[{Expiring: 19669}], [{Expiring: 19657}]], [[{Expiring: 18771}], [{Expiring: 18731}]], [[{Expiring: 18633}], [{Expiring: 18625}]], [[{Expiring: 18622}], [{Expiring: 18613}]], [[{Expiring: 18585}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*16, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 398, function: job_guarded, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
