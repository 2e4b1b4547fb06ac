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
      serial: &65
      - plan: &32 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 177e7d4b14e7476895a\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "177e7d4b14e7476895a17127b704697c", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 177e7d4b14e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 177e7d4b14e7476895a17127b704697c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker2, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker2, statement: &36 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 177e7d4b14e7476895a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "177e7d4b14e7476895a17127b704697c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: &3 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9708b84ff7b04e7fae0\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "9708b84ff7b04e7fae0fda3de41fc131", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 9708b84ff7b\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 9708b84ff7b04e7fae0fda3de41fc131'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &44 {Written: {matched: 0, changed: 0}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9708b84ff7b04e7fae0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9708b84ff7b04e7fae0fda3de41fc131"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
        trace: &34
        - &49 [{id: &20 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: &21 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &16 [{id: &37 {actor: Worker, label: 1729283829, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 2]
        - &17 [{id: &38 {actor: Worker, label: 2716631783, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - &18 [{id: &39 {actor: Worker, label: 860606716, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &19 [{id: &40 {actor: Worker, label: 3734284756, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &76 [{id: &14 {actor: B, label: 2982580327, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - &77 [{id: &15 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &22 [{id: &41 {actor: Worker, label: 1729283829, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - &23 [{id: &42 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - &24 [{id: &43 {actor: Worker, label: 3734284756, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 11]
        reached: 0
        exchanges: &35 [&26 {slot: A, request: POST /job_guarded, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &25 {slot: B, request: POST /job_guarded, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &27 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *4}
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831544.6615634, length: 0.8125088214874268}
          changes:
          - &28
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &29
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &30 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [12544, 20384, 22733, 25838, 33827, 34729, 35635, 37023, 37485, 37749, 37887, 39941, 40405, 40705, 40989, 41633, 42267, 42303, 42481, 43487, 44351, 44667]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 28694813c0e74a738aa\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "28694813c0e74a738aa3373ff8a20fa0", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 28694813c0e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 28694813c0e74a738aa3373ff8a20fa0'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 28694813c0e74a738aa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "28694813c0e74a738aa3373ff8a20fa0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b12926fcff3d4395be4\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b12926fcff3d4395be48e03b0e965ef0', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded b12926fcff3\u2026", arguments: [!bytes 'jobs', !bytes 'guarded b12926fcff3d4395be48e03b0e965ef0'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b12926fcff3d4395be4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b12926fcff3d4395be48e03b0e965ef0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
        trace:
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *16
        - *17
        - *18
        - *19
        - [{id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *21, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - *22
        - *23
        - *24
        reached: 0
        exchanges: [*25, *26]
        endings: *27
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831545.5287967, length: 0.8614120483398438}
          changes:
          - *28
          - *29
          - {table: *30, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0ab766b8b12244d7a2d\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "0ab766b8b12244d7a2d8bd50548f04cc", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 0ab766b8b12\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 0ab766b8b12244d7a2d8bd50548f04cc'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 0ab766b8b12244d7a2d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "0ab766b8b12244d7a2d8bd50548f04cc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2a176cee087443d2b20\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "2a176cee087443d2b20972c0175038c2", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 2a176cee087\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 2a176cee087443d2b20972c0175038c2'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2a176cee087443d2b20\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2a176cee087443d2b20972c0175038c2"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *27
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831546.458998, length: 0.9583573341369629}
          changes:
          - *28
          - *29
          - {table: *30, row: ["5", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bb65f77df0e34623b8e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'bb65f77df0e34623b8e1d00be529ba4a', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 741992d58b77469496e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "741992d58b77469496ee4f15fa18c0c9", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 741992d58b7\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 741992d58b77469496ee4f15fa18c0c9'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &55 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: Worker2, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 741992d58b77469496e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "741992d58b77469496ee4f15fa18c0c9"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded bb65f77df0e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded bb65f77df0e34623b8e1d00be529ba4a'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *11
            - *12
            - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item bb65f77df0e34623b8e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'bb65f77df0e34623b8e1d00be529ba4a'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            events: [{Paused: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 0}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
            trace:
            - [&59 {id: *14, position: 3, pauses_before: 1, is_uncontended: false}, 1]
            - [&85 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 2]
            - &61 [&86 {id: *37, position: 2, pauses_before: 1, is_uncontended: false}, 3]
            - &62 [&87 {id: *38, position: 2, pauses_before: 1, is_uncontended: false}, 4]
            - &63 [&88 {id: *39, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - &64 [&89 {id: *40, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 0]
            - [&60 {id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &90 [&96 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &91 [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &92 [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            reached: 1
            exchanges: *35
            endings: *27
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831547.5834305, length: 0.8821256160736084}
              changes:
              - *28
              - *29
              - {table: *30, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &66
        Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 78323ff0371641c5a16\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "78323ff0371641c5a16ecbebd03ce30b", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 78323ff0371\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 78323ff0371641c5a16ecbebd03ce30b'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &45 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &46 {slot: Worker1, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &47 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 78323ff0371641c5a16\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "78323ff0371641c5a16ecbebd03ce30b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8812a428b01d4a5d885\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "8812a428b01d4a5d8855fc3f1a9247bc", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 8812a428b01\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 8812a428b01d4a5d8855fc3f1a9247bc'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &69 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *44, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &70 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8812a428b01d4a5d885\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8812a428b01d4a5d8855fc3f1a9247bc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &71 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *27
          logs: {}
          state:
            has_fetched_job: true
            clock: {start: 1798831549.2507849, length: 0.8423120975494385}
            changes:
            - *28
            - *29
            - {table: *30, row: ["8", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - &67
        Reference:
          plan: &51 {order: [A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item db85169a903445c2b29\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'db85169a903445c2b2928c06c5d436db', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded db85169a903\u2026", arguments: [!bytes 'jobs', !bytes 'guarded db85169a903445c2b2928c06c5d436db'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          - *46
          - *47
          - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item db85169a903445c2b29\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'db85169a903445c2b2928c06c5d436db'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          events: &52 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}]
          trace:
          - *49
          - *50
          - &72 [{id: *37, position: 1, pauses_before: 0, is_uncontended: false}, 2]
          - &73 [{id: *38, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - &74 [{id: *39, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - &75 [{id: *40, position: 1, pauses_before: 0, is_uncontended: false}, 5]
          reached: 0
          exchanges: &53 [*26]
          endings: &54 {A: *4}
          logs: {}
          state:
            has_fetched_job: true
            clock: {start: 1798831550.214281, length: 0.5177309513092041}
            changes:
            - *28
            - *29
            - {table: *30, row: ["9", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - &68
        Reference:
          plan: *51
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 11a6923612444b2ca89\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "11a6923612444b2ca89951c403a3b789", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 11a69236124\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 11a6923612444b2ca89951c403a3b789'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - *9
          - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 11a6923612444b2ca89\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "11a6923612444b2ca89951c403a3b789"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          events: *52
          trace:
          - *49
          - *50
          - *16
          - *17
          - *18
          - *19
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            has_fetched_job: true
            clock: {start: 1798831550.810657, length: 0.4688284397125244}
            changes:
            - *28
            - *29
            - {table: *30, row: ["10", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &79 {order: [A, Worker, Worker, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 963980bf13904f16bbc\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "963980bf13904f16bbc31b93d54ae75d", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 963980bf139\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 963980bf13904f16bbc31b93d54ae75d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b92765fd8c564c70aea\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b92765fd8c564c70aea6ce2ca4c347ae', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *55
            - *56
            - *57
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 963980bf13904f16bbc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "963980bf13904f16bbc31b93d54ae75d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            events: &80 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}]
            trace:
            - *49
            - &81 [*59, 2]
            - &82 [*60, 1]
            - *61
            - *62
            - *63
            - *64
            reached: 1
            exchanges: &83 [*26, {slot: B, request: POST /job_guarded, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &84 {A: *4, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831548.5975728, length: 0.6036298274993896}
              changes:
              - *28
              - *29
              - {table: *30, row: ["7", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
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
        serial: *65
        order_varies: false
        entries:
        - *66
        - *67
        - *68
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *32, conditions: &78 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d4645752a38b4fc39d6\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'd4645752a38b4fc39d6a38602e0424a6', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded d4645752a38\u2026", arguments: [!bytes 'jobs', !bytes 'guarded d4645752a38b4fc39d6a38602e0424a6'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - *46
                - *47
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d4645752a38b4fc39d6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd4645752a38b4fc39d6a38602e0424a6'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *48
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 96ba60fd25b848d99e9\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "96ba60fd25b848d99e9be9240f0cb85d", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 96ba60fd25b\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 96ba60fd25b848d99e9be9240f0cb85d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - *70
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 96ba60fd25b848d99e9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "96ba60fd25b848d99e9be9240f0cb85d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *71
                events: *33
                trace:
                - *49
                - *50
                - *72
                - *73
                - *74
                - *75
                - *76
                - *77
                - [{id: *41, position: 2, pauses_before: 0, is_uncontended: false}, 9]
                - [{id: *42, position: 2, pauses_before: 0, is_uncontended: false}, 10]
                - [{id: *43, position: 2, pauses_before: 0, is_uncontended: false}, 11]
                reached: 0
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831553.76149, length: 0.8472335338592529}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *78
                  states: [[[Absent], [{Expiring: 19999}]], [[{Expiring: 19978}], [{Expiring: 19968}]], [[{Expiring: 19868}], [{Expiring: 19858}]], [[{Expiring: 19850}], [{Expiring: 19843}]], [[{Expiring: 19830}], [{Expiring: 19827}]], [[{Expiring: 19824}], [Absent]], [[Absent], [{Expiring: 20000}]], [[{Expiring: 19998}], [{Expiring: 19994}]], [[{Expiring: 19935}], [{Expiring: 19929}]], [[{Expiring: 19917}], [{Expiring: 19914}]], [[{Expiring: 19910}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: *78, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cb45f1424e5c445cb76\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'cb45f1424e5c445cb763850561e22b47', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded cb45f1424e5\u2026", arguments: [!bytes 'jobs', !bytes 'guarded cb45f1424e5c445cb763850561e22b47'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 019fcedc292045d3876\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "019fcedc292045d38768ef97f08c5b75", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cb45f1424e5c445cb76\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cb45f1424e5c445cb763850561e22b47'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: *80
                trace:
                - *49
                - *81
                - *82
                - [&103 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&104 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&105 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&106 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                reached: 1
                exchanges: *83
                endings: *84
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831554.6958005, length: 0.5454521179199219}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *78
                  states: [[[Absent], [{Expiring: 19997}]], [[{Expiring: 19883}], [{Expiring: 19856}]], [[{Expiring: 19836}], [{Expiring: 19824}]], [[{Expiring: 19776}], [{Expiring: 19764}]], [[{Expiring: 19754}], [{Expiring: 19746}]], [[{Expiring: 19740}], [{Expiring: 19738}]], [[{Expiring: 19732}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &93 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d7034d4b5c42476db98\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'd7034d4b5c42476db9814eca9ca6a5a0', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded d7034d4b5c4\u2026", arguments: [!bytes 'jobs', !bytes 'guarded d7034d4b5c42476db9814eca9ca6a5a0'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1eaa2d411ff741618c7\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1eaa2d411ff741618c77fb9ee1d55d40", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 1eaa2d411ff\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 1eaa2d411ff741618c77fb9ee1d55d40'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *55
                - *56
                - *57
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1eaa2d411ff741618c7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1eaa2d411ff741618c77fb9ee1d55d40"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *58
                - *11
                - *12
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item d7034d4b5c42476db98\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'd7034d4b5c42476db9814eca9ca6a5a0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *81
                - [*85, 3]
                - [*86, 4]
                - [*87, 5]
                - [*88, 6]
                - [*89, 7]
                - *82
                - *90
                - *91
                - *92
                reached: 1
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831555.271306, length: 0.8978598117828369}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 20000}]], [[Absent], [{Expiring: 19995}]], [[{Expiring: 19990}], [{Expiring: 19980}]], [[{Expiring: 19928}], [{Expiring: 19916}]], [[{Expiring: 19914}], [{Expiring: 19911}]], [[{Expiring: 19908}], [{Expiring: 19908}]], [[{Expiring: 19896}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &94 {order: [A, Worker, Worker, B], pauses: [*40, *15], swaps_workers: false}
              conditions: *93
              is_replay: false
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 15f7e0a9738f47aba52\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "15f7e0a9738f47aba5260baf4720ff2c", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 15f7e0a9738\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 15f7e0a9738f47aba5260baf4720ff2c'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 15f7e0a9738f47aba52\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "15f7e0a9738f47aba5260baf4720ff2c"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e9b4d9bb06904018876\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e9b4d9bb06904018876078c325a405d2', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded e9b4d9bb069\u2026", arguments: [!bytes 'jobs', !bytes 'guarded e9b4d9bb06904018876078c325a405d2'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *11
                - *12
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e9b4d9bb06904018876\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e9b4d9bb06904018876078c325a405d2'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - *16
                - *17
                - *18
                - [*59, 6]
                - [{id: *40, position: 2, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *15, position: 3, pauses_before: 2, is_uncontended: false}, 7]
                - [{id: *41, position: 1, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *42, position: 1, pauses_before: 2, is_uncontended: false}, 10]
                - [{id: *43, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                reached: 2
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831556.202298, length: 0.858557939529419}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19997}]], [[{Expiring: 19993}], [{Expiring: 19984}]], [[{Expiring: 19934}], [{Expiring: 19921}]], [[{Expiring: 19917}], [{Expiring: 19913}]], [[{Expiring: 19909}], [{Expiring: 19908}]], [[Absent], [{Expiring: 20000}]], [[{Expiring: 19995}], [{Expiring: 19995}]], [[{Expiring: 19631}], [{Expiring: 19628}]], [[{Expiring: 19549}], [{Expiring: 19537}]], [[{Expiring: 19518}], [{Expiring: 19514}]], [[{Expiring: 19504}], [Absent]]]
            has_references: false
          - trial: {plan: &95 {order: [A, Worker, Worker, B], pauses: [*39], swaps_workers: false}, conditions: *93, is_replay: false}
            run:
              Ok:
                plan: *95
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2592d0a5f2d247739e5\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "2592d0a5f2d247739e5d39cc64374576", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 2592d0a5f2d\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 2592d0a5f2d247739e5d39cc64374576'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 03dfd496fc0540838d5\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "03dfd496fc0540838d5a0dac90615712", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 03dfd496fc0\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 03dfd496fc0540838d5a0dac90615712'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &98 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *44, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 2592d0a5f2d247739e5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "2592d0a5f2d247739e5d39cc64374576"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &99 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &100 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 03dfd496fc0540838d5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "03dfd496fc0540838d5a0dac90615712"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - *16
                - *17
                - [*59, 5]
                - [*85, 6]
                - [*96, 7]
                - [*88, 4]
                - &101 [*89, 8]
                - *91
                - *92
                reached: 1
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831557.1003642, length: 0.9953944683074951}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19999}]], [[{Expiring: 19986}], [{Expiring: 19979}]], [[{Expiring: 19857}], [{Expiring: 19844}]], [[{Expiring: 19843}], [{Expiring: 19837}]], [[Absent], [{Expiring: 20000}]], [[{Expiring: 19989}], [{Expiring: 19987}]], [[{Expiring: 19924}], [{Expiring: 19911}]], [[{Expiring: 19879}], [{Expiring: 19876}]], [[{Expiring: 19863}], [{Expiring: 19862}]], [[{Expiring: 19517}], [{Expiring: 19516}]], [[{Expiring: 19504}], [Absent]]]
            has_references: false
          - trial: {plan: &97 {order: [A, Worker, Worker, B], pauses: [*38], swaps_workers: false}, conditions: *93, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9bd3db1d055144c489e\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "9bd3db1d055144c489e58f40fe74e21d", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 9bd3db1d055\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 9bd3db1d055144c489e58f40fe74e21d'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b1443ef0d174491eab0\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'b1443ef0d174491eab02910c5953651f', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded b1443ef0d17\u2026", arguments: [!bytes 'jobs', !bytes 'guarded b1443ef0d174491eab02910c5953651f'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *98
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 9bd3db1d055144c489e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "9bd3db1d055144c489e58f40fe74e21d"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *99
                - *100
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item b1443ef0d174491eab0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'b1443ef0d174491eab02910c5953651f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - *16
                - &114 [*59, 4]
                - &115 [*85, 5]
                - [*96, 6]
                - [*87, 3]
                - [*88, 7]
                - *101
                - *91
                - *92
                reached: 1
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831558.1381605, length: 1.072131872177124}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19999}]], [[{Expiring: 19995}], [{Expiring: 19994}]], [[{Expiring: 19946}], [{Expiring: 19935}]], [[Absent], [{Expiring: 19993}]], [[{Expiring: 19992}], [{Expiring: 19976}]], [[{Expiring: 19919}], [{Expiring: 19913}]], [[{Expiring: 19895}], [{Expiring: 19884}]], [[{Expiring: 19864}], [{Expiring: 19853}]], [[{Expiring: 19823}], [{Expiring: 19818}]], [[{Expiring: 19425}], [{Expiring: 19421}]], [[{Expiring: 19357}], [Absent]]]
            has_references: false
          - trial: {plan: &102 {order: [A, Worker, Worker, B], pauses: [*37], swaps_workers: false}, conditions: *93, is_replay: false}
            run:
              Ok:
                plan: *102
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1cd5343a404d4a348fd\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1cd5343a404d4a348fdfbdf1b67b8ba5", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 1cd5343a404\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 1cd5343a404d4a348fdfbdf1b67b8ba5'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 91a48081949b4be7995\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "91a48081949b4be79958f05a1513a5e1", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 91a48081949\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 91a48081949b4be79958f05a1513a5e1'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *36, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *100
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 91a48081949b4be7995\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "91a48081949b4be79958f05a1513a5e1"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &108 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1cd5343a404d4a348fd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1cd5343a404d4a348fdfbdf1b67b8ba5"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *71
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Paused: 2}, {LockExpired: Worker2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - &109 [*59, 3]
                - &110 [*85, 4]
                - [*103, 5]
                - [*104, 6]
                - [*105, 7]
                - [*106, 8]
                - [&116 {id: *41, position: 2, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: *42, position: 2, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: *43, position: 2, pauses_before: 1, is_uncontended: false}, 11]
                reached: 1
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831559.319403, length: 1.1322453022003174}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19998}]], [[{Expiring: 19991}], [{Expiring: 19986}]], [[Absent], [{Expiring: 19995}]], [[{Expiring: 19986}], [{Expiring: 19964}]], [[{Expiring: 19882}], [{Expiring: 19863}]], [[{Expiring: 19854}], [{Expiring: 19841}]], [[{Expiring: 19834}], [{Expiring: 19829}]], [[{Expiring: 19821}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &107 {order: [A, Worker, Worker, B], pauses: [*37, *37], swaps_workers: false}
              conditions: *93
              is_replay: false
            run:
              Ok:
                plan: *107
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e8462d39cdde47e6acc\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'e8462d39cdde47e6accbbac7f3b4b5ae', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded e8462d39cdd\u2026", arguments: [!bytes 'jobs', !bytes 'guarded e8462d39cdde47e6accbbac7f3b4b5ae'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 788a15f703ed4686a0b\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "788a15f703ed4686a0bd7963c903d6af", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 788a15f703e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 788a15f703ed4686a0bd7963c903d6af'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &112 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *44, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *46
                - *47
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e8462d39cdde47e6acc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e8462d39cdde47e6accbbac7f3b4b5ae'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *108
                - &113 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 788a15f703ed4686a0b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "788a15f703ed4686a0bd7963c903d6af"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *71
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Paused: 2}, {LockExpired: Worker1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 5}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - *109
                - *110
                - [{id: *37, position: 1, pauses_before: 2, is_uncontended: false}, 2]
                - [&117 {id: *38, position: 1, pauses_before: 2, is_uncontended: false}, 6]
                - &118 [{id: *39, position: 1, pauses_before: 2, is_uncontended: false}, 7]
                - &119 [{id: *40, position: 1, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *41, position: 2, pauses_before: 2, is_uncontended: false}, 5]
                - &120 [{id: *42, position: 2, pauses_before: 2, is_uncontended: false}, 10]
                - &121 [{id: *43, position: 2, pauses_before: 2, is_uncontended: false}, 11]
                reached: 2
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831560.5659056, length: 1.123877763748169}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19988}]], [[{Expiring: 19983}], [{Expiring: 19967}]], [[Absent], [{Expiring: 20000}]], [[{Expiring: 19984}], [{Expiring: 19983}]], [[{Expiring: 19895}], [{Expiring: 19885}]], [[{Expiring: 19867}], [{Expiring: 19847}]], [[{Expiring: 19833}], [{Expiring: 19831}]], [[{Expiring: 19821}], [{Expiring: 19818}]], [[{Expiring: 19413}], [{Expiring: 19411}]], [[{Expiring: 19403}], [{Expiring: 19399}]], [[{Expiring: 19385}], [Absent]]]
            has_references: false
          - trial:
              plan: &111 {order: [A, Worker, Worker, B], pauses: [*38, *38], swaps_workers: false}
              conditions: *93
              is_replay: false
            run:
              Ok:
                plan: *111
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1717322c93f449df945\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes "1717322c93f449df945730c263f064ee", [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded 1717322c93f\u2026", arguments: [!bytes 'jobs', !bytes 'guarded 1717322c93f449df945730c263f064ee'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item aa1ba5ea92e24b0584f\u2026 NX EX 20", arguments: [!bytes 'shop:item', !bytes 'aa1ba5ea92e24b0584ff30d1703373eb', [78, 88], [69, 88], [50, 48]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH jobs guarded aa1ba5ea92e\u2026", arguments: [!bytes 'jobs', !bytes 'guarded aa1ba5ea92e24b0584ff30d1703373eb'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *112
                - *47
                - {slot: Worker1, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1717322c93f449df945\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1717322c93f449df945730c263f064ee"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *108
                - *113
                - {slot: Worker2, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item aa1ba5ea92e24b0584f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'aa1ba5ea92e24b0584ff30d1703373eb'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *71
                events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Waited: 6}, {Paused: 3}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Answered: 10}, {Answered: 11}]
                trace:
                - *49
                - *50
                - *72
                - *114
                - *115
                - [*116, 6]
                - [*117, 3]
                - *118
                - *119
                - *120
                - *121
                reached: 2
                exchanges: *35
                endings: *27
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831561.789349, length: 1.2164831161499023}
                  changes:
                  - *28
                  - *29
                  - {table: *30, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 19990}]], [[{Expiring: 19981}], [{Expiring: 19978}]], [[{Expiring: 19852}], [{Expiring: 19838}]], [[Absent], [{Expiring: 20000}]], [[{Expiring: 19996}], [{Expiring: 19990}]], [[{Expiring: 19924}], [{Expiring: 19919}]], [[{Expiring: 19878}], [{Expiring: 19867}]], [[{Expiring: 19855}], [{Expiring: 19847}]], [[{Expiring: 19814}], [{Expiring: 19792}]], [[{Expiring: 19337}], [{Expiring: 19336}]], [[{Expiring: 19329}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*20, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 415, function: job_guarded, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
