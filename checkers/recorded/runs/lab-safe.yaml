Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &7 [[host, !bytes "127.0.0.1:22698"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &8 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: &1 {Redis: {name: WATCH, text: 'WATCH lock:', arguments: [!bytes 'lock:'], keys: [[WATCH, !bytes 'lock:']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; GET lock:; SET lock: lock:; SETNX lock: lock:; PSETEX lock: lock: lock:; INCR lock:; INCRBY lock: lock:; DECRBY lock: lock:; DEL lock:; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:'], keys: [[GET, !bytes 'lock:'], [SET, !bytes 'lock:'], [SETNX, !bytes 'lock:'], [PSETEX, !bytes 'lock:'], [INCR, !bytes 'lock:'], [INCRBY, !bytes 'lock:'], [DECRBY, !bytes 'lock:'], [DEL, !bytes 'lock:'], [EXISTS, !bytes 'lock:'], [PEXPIRE, !bytes 'lock:'], [PTTL, !bytes 'lock:'], [HGET, !bytes 'lock:'], [HMGET, !bytes 'lock:'], [HSET, !bytes 'lock:'], [HINCRBY, !bytes 'lock:'], [ZADD, !bytes 'lock:'], [ZCARD, !bytes 'lock:'], [ZRANGE, !bytes 'lock:'], [ZREM, !bytes 'lock:'], [ZSCORE, !bytes 'lock:'], [RPUSH, !bytes 'lock:'], [LPOP, !bytes 'lock:'], [LREM, !bytes 'lock:'], [LINDEX, !bytes 'lock:'], [LLEN, !bytes 'lock:'], [LRANGE, !bytes 'lock:'], [LTRIM, !bytes 'lock:'], [UNWATCH, []], [TIME, []], [EVALSHA, []], [SCRIPT, !bytes 'LOAD'], [PUBLISH, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [GET, SET, SETNX, PSETEX, INCR, INCRBY, DECRBY, DEL]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QUEUED}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; BLPOP lock: lock:; GET; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:'], keys: [[BLPOP, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [BLPOP, GET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Error: {message: EXECABORT Transaction discarded because of previous errors., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; PUBSUB NUMSUB lock:; GET; EXEC', arguments: [!bytes 'NUMSUB', !bytes 'lock:'], keys: [[PUBSUB, !bytes 'NUMSUB'], [GET, []]], script_hash: null, parts: [PUBSUB, GET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "9c30b29447424248a91\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *6
      - *6
      - *6
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: {actor: A, label: 1664054730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: {actor: A, label: 301634382, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: {actor: A, label: 1664054730, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: {actor: A, label: 581141901, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: {actor: A, label: 1664054730, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: {actor: A, label: 1984436282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 1772313717, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 1690549626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 1690549626, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 3102756943, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: {actor: A, label: 73794450, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      - [{id: {actor: A, label: 40145858, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      - [{id: {actor: A, label: 73794450, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
      - [{id: {actor: A, label: 1772313717, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 16]
      reached: 0
      exchanges: [{slot: A, request: 'POST /reset?stock=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\":\"ok\",\"product_id\":\"default\",\"stock\":1}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &12 {generation: "9c30b294976ec959b6977f90359f008e@7fc5ec81", initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe"
    headers: *7
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *8
      fault: null
      steps:
      - &13 {slot: A, statement: &16 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ed73a7d9e97a2275baa\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ed73a7d9e97a2275baaa776d2115e26c', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &18 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *9
      - {slot: A, statement: &10 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default 9c30b294976ec959b69\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes "9c30b294976ec959b6977f90359f008e@7fc5ec81", [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &11 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ed73a7d9e97a2275baa\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ed73a7d9e97a2275baaa776d2115e26c', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &20 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &21 {actor: A, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &22 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &23 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &24 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &25 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &26 {actor: A, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 873290370, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":103.74,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"bcaa275ea6214d93b56a4a257cf1e4e8\",\"retries\":0,\"wait_ms\":31.605,\"hold_ms\":72.051,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &28 [&107 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: "9c30b294976ec959b6977f90359f008e@7fc5ec81", initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &72 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [6, 11], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &73
      - plan: &39 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *13
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 45054b2ebaf4b2ec78e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "45054b2ebaf4b2ec78e65fb57ed1495e", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *9
        - *14
        - *9
        - *15
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 45054b2ebaf4b2ec78e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "45054b2ebaf4b2ec78e65fb57ed1495e", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 67de21d6778ca00ea1d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "67de21d6778ca00ea1d335db57faa7c7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 67de21d6778ca00ea1d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "67de21d6778ca00ea1d335db57faa7c7", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &43
        - &44 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &46 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &47 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &48 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &97 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &31 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &32 {actor: B, label: 2686738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &33 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &34 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &35 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &36 {actor: B, label: 873290370, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":48.63,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"0000033e31082c2385b5963d3c628c69\",\"retries\":0,\"wait_ms\":20.932,\"hold_ms\":27.619,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":28.924,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":11.652,\"hold_ms\":17.204,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &37 {A: &27 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *27}
        logs: {}
        state:
          clock: {start: 1798832800.0673206, length: 0.0929415225982666}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *28
          expired_keys: []
          ports: &38 [12873, 23356, 25280, 29459, 33883, 34243, 35551, 37191, 37441, 38099, 38139, 39553, 39809, 39845, 41291, 41387, 43559, 43909, 44241, 44825, 45853, 45903]
          delay_queues: []
          has_unread_keys: false
      - plan: &49 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &50 {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 76833bca338c46595b0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "76833bca338c46595b046ced3fbe6866", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - &52 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 76833bca338c46595b0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "76833bca338c46595b046ced3fbe6866", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 32a374e3f9d73d34c14\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "32a374e3f9d73d34c14b527d2abe7c60", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 32a374e3f9d73d34c14\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "32a374e3f9d73d34c14b527d2abe7c60", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace: &56
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &61 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":229.808,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"49c4673050fa921f5280ce3a025c6b1b\",\"retries\":0,\"wait_ms\":60.304,\"hold_ms\":169.448,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":144.069,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":71.218,\"hold_ms\":72.785,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *37
        logs: {}
        state:
          clock: {start: 1798832800.184454, length: 0.4694373607635498}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *28
          expired_keys: []
          ports: *38
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &74
        Reference:
          plan: *39
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 02204bc28cd3cc747b5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "02204bc28cd3cc747b5c68b0a4f3ddbc", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *14
          - *9
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 02204bc28cd3cc747b5\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "02204bc28cd3cc747b5c68b0a4f3ddbc", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 05a2c8767cafe9f6304\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "05a2c8767cafe9f630479bd32f07549c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          - *41
          - *19
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 05a2c8767cafe9f6304\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "05a2c8767cafe9f630479bd32f07549c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *42
          trace: *43
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":208.67,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"c5933ec859c8dc949bba268cdbab028f\",\"retries\":0,\"wait_ms\":39.979,\"hold_ms\":168.621,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":119.816,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":78.286,\"hold_ms\":41.458,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832801.4087229, length: 0.3842618465423584}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &103 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 1d4b6cfb42d59da8c0b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1d4b6cfb42d59da8c0b33624db6e511f", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5840b9035e2d3e54c45\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5840b9035e2d3e54c45ac412b0918f49", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 1d4b6cfb42d59da8c0b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "1d4b6cfb42d59da8c0b33624db6e511f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &108 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 5}, {Answered: 8}, {Ended: A}]
            trace: &109
            - *44
            - *45
            - *46
            - *47
            - *48
            - &63 [&59 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &105 [&60 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &106 [&81 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &82 [&62 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":269.457,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"7f8bd35eded300b39368f2522443c2cd\",\"retries\":0,\"wait_ms\":24.482,\"hold_ms\":244.907,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":49.685,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":49.624,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832800.8402865, length: 0.2893986701965332}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - &75
        Reference:
          plan: *49
          fault: null
          steps:
          - *50
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 3dea079b7caeb377610\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "3dea079b7caeb377610254256b488aae", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *51
          - *29
          - *52
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3dea079b7caeb377610\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3dea079b7caeb377610254256b488aae", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *53
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default c55f77441cd960d901d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c55f77441cd960d901d3a34ba21d8c27', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *54
          - *30
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c55f77441cd960d901d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c55f77441cd960d901d3a34ba21d8c27', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *55
          trace: *56
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":148.958,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"2eca5b6c24bb4b7139c27a0594416e27\",\"retries\":0,\"wait_ms\":42.289,\"hold_ms\":106.6,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":140.736,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":60.992,\"hold_ms\":79.666,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832802.5678763, length: 0.45728254318237305}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 234f270f3b8e35312e7\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "234f270f3b8e35312e71da97bce7be84", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 89f36e75a0bbe31c59c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "89f36e75a0bbe31c59c132d0f35db6f1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - &65 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9c30b294976ec959b69\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 89f36e75a0bbe31c59c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "89f36e75a0bbe31c59c132d0f35db6f1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &58 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 234f270f3b8e35312e7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "234f270f3b8e35312e71da97bce7be84", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *44
            - &66 [*59, 2]
            - &67 [*60, 3]
            - &68 [&86 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &69 [&87 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &70 [&88 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&89 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&90 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&78 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &92 [&79 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &93 [&80 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &94 [*62, 12]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":410.796,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":334.407,\"hold_ms\":76.322,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":180.885,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"7db2b8bafe9822916155d384fdaab2a8\",\"retries\":0,\"wait_ms\":56.648,\"hold_ms\":124.179,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832801.9295352, length: 0.43660426139831543}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25, *32], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default f1a6d1f2428f7317d5b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'f1a6d1f2428f7317d5bbb3b1a7a77f78', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8db66324f4512d8376f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8db66324f4512d8376f024a031b8d621", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f1a6d1f2428f7317d5b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f1a6d1f2428f7317d5bbb3b1a7a77f78', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - *41
            - *19
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8db66324f4512d8376f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8db66324f4512d8376f024a031b8d621", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *44
            - *45
            - *46
            - *47
            - *48
            - *63
            - [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [&98 {id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *32, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - &99 [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - &100 [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - &101 [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - &102 [&71 {id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":107.791,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"7b0939bfb29ef8b3132dd4138e808bf8\",\"retries\":0,\"wait_ms\":26.809,\"hold_ms\":80.912,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":114.547,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":59.909,\"hold_ms\":54.581,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832804.4774833, length: 0.24356961250305176}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21, *61], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 1ea7a585a405b490817\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1ea7a585a405b4908175b4f8bccf94c4", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 71f26ce05581c884acc\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "71f26ce05581c884acc42091a623e7d2", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *57
            - *64
            - *57
            - *65
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 71f26ce05581c884acc\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "71f26ce05581c884acc42091a623e7d2", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 1}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *44
            - *66
            - *67
            - *68
            - *69
            - *70
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *61, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [*71, 8]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24330,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":162.225,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":162.145,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":229.996,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"a850e0a019036c85d119884708088f2f\",\"retries\":0,\"wait_ms\":38.557,\"hold_ms\":191.349,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832804.848909, length: 0.3192262649536133}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
    locks:
    - operations: *72
      baseline:
        serial: *73
        order_varies: false
        entries:
        - *74
        - *75
        - Reference:
            plan: *39
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 1ae7447754424c32f29\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1ae7447754424c32f29cdaaad171f58c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 1ae7447754424c32f29\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "1ae7447754424c32f29cdaaad171f58c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 88dc9e1779cbb13d6d9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "88dc9e1779cbb13d6d916a550411716f", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - *41
            - *19
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 88dc9e1779cbb13d6d9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "88dc9e1779cbb13d6d916a550411716f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *42
            trace: *43
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":191.242,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"b9800dc9dcc6ec16fedc63db00293b0b\",\"retries\":0,\"wait_ms\":44.151,\"hold_ms\":147.019,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":222.971,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":97.203,\"hold_ms\":125.693,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832815.1244051, length: 0.5090281963348389}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:default']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *39, conditions: &76 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5a9a6fc4e232977bb4a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5a9a6fc4e232977bb4a647683febf432", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5a9a6fc4e232977bb4a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5a9a6fc4e232977bb4a647683febf432", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 74959354360585b78e5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "74959354360585b78e51d7a4349e8637", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *41
                - *19
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 74959354360585b78e5\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "74959354360585b78e51d7a4349e8637", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *42
                trace: *43
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":380.968,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"482d476d67cdb3e8429bc1a2c863246c\",\"retries\":0,\"wait_ms\":181.107,\"hold_ms\":199.789,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":165.985,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":59.993,\"hold_ms\":105.926,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832810.9775631, length: 0.5841009616851807}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9986}], [{Expiring: 9983}]], [[{Expiring: 9968}], [{Expiring: 9948}]], [[{Expiring: 9938}], [{Expiring: 9907}]], [[{Expiring: 9892}], [{Expiring: 9861}]], [[{Expiring: 9853}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4997}]], [[{Expiring: 9990}], [{Expiring: 9978}]], [[{Expiring: 9956}], [{Expiring: 9955}]], [[{Expiring: 9949}], [{Expiring: 9931}]], [[{Expiring: 9921}], [Absent]]]
            has_references: false
          - trial: {plan: &77 {order: [A, B], pauses: [*22], swaps_workers: false}, conditions: *76, is_replay: false}
            run:
              Ok:
                plan: *77
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bbfd796bede9418927a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bbfd796bede9418927a281fdf6d9ed2f', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0b4e75bf21c34aa7914\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0b4e75bf21c34aa79143cae20f06a702", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *14
                - *9
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bbfd796bede9418927a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bbfd796bede9418927a281fdf6d9ed2f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *44
                - *45
                - &84 [*59, 3]
                - &85 [*60, 4]
                - &91 [*78, 2]
                - [*79, 5]
                - [*80, 6]
                - [*81, 7]
                - *82
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":485.864,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"0ee61e59f95e74fc79e3dff9122e3964\",\"retries\":0,\"wait_ms\":68.257,\"hold_ms\":417.544,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":64.196,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":64.137,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832811.6404474, length: 0.5329787731170654}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4992}]], &122 [[{Expiring: 9976}], [{Expiring: 9967}]], [[{Expiring: 9953}], [{Expiring: 9931}]], [[{Expiring: 9887}], [{Expiring: 9884}]], [[{Expiring: 9864}], [{Expiring: 9856}]], [[{Expiring: 9836}], [{Expiring: 9828}]], [[{Expiring: 9776}], [{Expiring: 9716}]], [[{Expiring: 9685}], [Absent]]]
            has_references: false
          - trial: {plan: *77, conditions: &95 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *77
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 3e43bd31b222d3879ca\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "3e43bd31b222d3879ca9be9498547321", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *58
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 80c127b3b99a9fe7b9f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "80c127b3b99a9fe7b9fb997f94c2e06c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *64
                - *57
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 80c127b3b99a9fe7b9f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "80c127b3b99a9fe7b9fb997f94c2e06c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *83
                - *58
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3e43bd31b222d3879ca\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3e43bd31b222d3879ca9be9498547321", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *44
                - *45
                - *84
                - *85
                - [*86, 5]
                - [*87, 6]
                - [*88, 7]
                - [*89, 8]
                - [*90, 9]
                - *91
                - *92
                - *93
                - *94
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":852.594,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":168.033,\"hold_ms\":684.49,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":393.685,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"243a7f498e8d81d746f672e05e2278c7\",\"retries\":0,\"wait_ms\":167.728,\"hold_ms\":225.89,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832812.483232, length: 0.8737311363220215}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4978}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4960}]], [[{Expiring: 9950}], [{Expiring: 9939}]], [[{Expiring: 9938}], [{Expiring: 9924}]], [[{Expiring: 9922}], [{Expiring: 9899}]], [[{Expiring: 9884}], [{Expiring: 9848}]], [[{Expiring: 9817}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &96 {order: [A, B], pauses: [*26, *33], swaps_workers: false}, conditions: *95, is_replay: false}
            run:
              Ok:
                plan: *96
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8af1c2f5aaaa267b6bc\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8af1c2f5aaaa267b6bc833409722ea28", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8af1c2f5aaaa267b6bc\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8af1c2f5aaaa267b6bc833409722ea28", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d6587e0f656247551de\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd6587e0f656247551de4fc7c1b2f5ee3', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *41
                - *19
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d6587e0f656247551de\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd6587e0f656247551de4fc7c1b2f5ee3', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *44
                - *45
                - *46
                - *47
                - *48
                - *97
                - [*59, 7]
                - [*60, 8]
                - [*98, 6]
                - *99
                - *100
                - *101
                - *102
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":241.246,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"8a6a18b62499ad0ca417878b333afe4b\",\"retries\":0,\"wait_ms\":53.933,\"hold_ms\":187.242,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":101.923,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":44.565,\"hold_ms\":57.293,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832813.4367995, length: 0.29620933532714844}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9982}], [{Expiring: 9968}]], [[{Expiring: 9956}], [{Expiring: 9948}]], [[{Expiring: 9942}], [{Expiring: 9936}]], [[{Expiring: 9910}], [{Expiring: 9892}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9988}], [{Expiring: 9983}]], [[{Expiring: 9971}], [{Expiring: 9971}]], [[{Expiring: 9968}], [{Expiring: 9968}]], [[{Expiring: 9964}], [{Expiring: 9960}]], [[{Expiring: 9952}], [Absent]]]
            has_references: false
          - trial: {plan: *103, conditions: *95, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 24d1c38ed3d95b5b3e0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "24d1c38ed3d95b5b3e09748bda6ed486", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b4ba58649cd464079bf\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b4ba58649cd464079bf2c769fa33d98a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *64
                - *57
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b4ba58649cd464079bf\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b4ba58649cd464079bf2c769fa33d98a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 24d1c38ed3d95b5b3e0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "24d1c38ed3d95b5b3e09748bda6ed486", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: &104 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default 9c30b294976ec959b69\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes "9c30b294976ec959b6977f90359f008e@7fc5ec81", [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &110 {slot: A, statement: *104, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &111 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
                trace:
                - *44
                - *45
                - *46
                - *47
                - *48
                - *63
                - *105
                - &112 [*86, 8]
                - &113 [*87, 9]
                - &114 [*88, 10]
                - &115 [*89, 11]
                - &116 [*90, 12]
                - *106
                - &117 [*62, 13]
                - [&118 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
                - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 15]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":947.17,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"b0931dc1f4d7de503c0eca3982d3c949\",\"retries\":0,\"wait_ms\":96.643,\"hold_ms\":850.459,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":401.377,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"e7c019192a48169b6a2ea2885b9f79df\",\"retries\":0,\"wait_ms\":110.835,\"hold_ms\":290.469,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832813.7867398, length: 1.091815710067749}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &119 [*107, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: "9c30b294976ec959b6977f90359f008e@7fc5ec81", initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4960}]], [[{Expiring: 9961}], [{Expiring: 9921}]], [[{Expiring: 9909}], [{Expiring: 9881}]], [[{Expiring: 9862}], [{Expiring: 9821}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4980}]], [[{Expiring: 9985}], [{Expiring: 9967}]], [[{Expiring: 9945}], [{Expiring: 9893}]], [[{Expiring: 9875}], [{Expiring: 9817}]], [[{Expiring: 9796}], [{Expiring: 9762}]], [[{Expiring: 9743}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *103, conditions: *76, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b15c127efe2ef2ae63d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b15c127efe2ef2ae63df542b0e0d144f', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default ee2ba895f0bc0df36b3\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ee2ba895f0bc0df36b3f894a31f6f07d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b15c127efe2ef2ae63d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b15c127efe2ef2ae63df542b0e0d144f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *108
                trace: *109
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":380.907,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"5836be1a5d5273e579fc45d654363370\",\"retries\":0,\"wait_ms\":146.892,\"hold_ms\":233.951,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":92.201,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":92.115,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832816.0253825, length: 0.4083583354949951}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4986}]], [[{Expiring: 9988}], [{Expiring: 9982}]], [[{Expiring: 9978}], [{Expiring: 9964}]], [[{Expiring: 9942}], [{Expiring: 9934}]], [[{Expiring: 9900}], [{Expiring: 9866}]], [[{Expiring: 9854}], [{Expiring: 9844}]], [[{Expiring: 9803}], [{Expiring: 9788}]], [[{Expiring: 9769}], [Absent]]]
            has_references: false
          - trial: {plan: *103, conditions: *95, is_replay: true}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 1ef5f47ce4f6024e875\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1ef5f47ce4f6024e875d970d36125a76", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 7cc3c3228bc65ed5c93\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "7cc3c3228bc65ed5c93f2498ece877e8", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *64
                - *57
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 7cc3c3228bc65ed5c93\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "7cc3c3228bc65ed5c93f2498ece877e8", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 1ef5f47ce4f6024e875\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "1ef5f47ce4f6024e875d970d36125a76", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *110
                events: *111
                trace:
                - *44
                - *45
                - *46
                - *47
                - *48
                - *63
                - *105
                - *112
                - *113
                - *114
                - *115
                - *116
                - *106
                - *117
                - [{id: {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
                - [*118, 15]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":917.082,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"1d554e75410532a64151ae63673f9a10\",\"retries\":0,\"wait_ms\":170.135,\"hold_ms\":746.877,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24406,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":297.656,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"4913a13f25ec9cb8a1e6e48b6315bf9e\",\"retries\":0,\"wait_ms\":75.702,\"hold_ms\":221.88,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832816.6731293, length: 1.2002015113830566}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *119
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *95
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4975}]], [[{Expiring: 9967}], [{Expiring: 9953}]], [[{Expiring: 9932}], [{Expiring: 9929}]], [[{Expiring: 9928}], [{Expiring: 9925}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9975}], [{Expiring: 9955}]], [[{Expiring: 9949}], [{Expiring: 9932}]], [[{Expiring: 9908}], [{Expiring: 9901}]], [[{Expiring: 9873}], [{Expiring: 9845}]], [[{Expiring: 9821}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *103, conditions: &120 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2c8a3c663bb9ff23ae9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2c8a3c663bb9ff23ae9b16952c688f1b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 4f0fdbcb224f2ec8fba\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4f0fdbcb224f2ec8fba7f7041bf1b7a4", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2c8a3c663bb9ff23ae9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2c8a3c663bb9ff23ae9b16952c688f1b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *108
                trace: *109
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":253.562,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"b19a9ec0cf839ef8b63395da6a781edc\",\"retries\":0,\"wait_ms\":80.38,\"hold_ms\":173.089,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24406,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":42.601,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"order_id\":null,\"retries\":0,\"wait_ms\":42.536,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832818.5908647, length: 0.3224332332611084}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *120
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4998}]], [[{Expiring: 9993}], [{Expiring: 9990}]], [[{Expiring: 9983}], [{Expiring: 9977}]], [[{Expiring: 9972}], [{Expiring: 9969}]], [[{Expiring: 9948}], [{Expiring: 9942}]], [[{Expiring: 15989}], [{Expiring: 15985}]], [[{Expiring: 15967}], [{Expiring: 15949}]], [[{Expiring: 15933}], [Absent]]]
            has_references: false
          - trial: {plan: *103, conditions: &121 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bf9891b2cd77d863246\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bf9891b2cd77d86324678d4bd51c4b1d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default bb56507ff8b1a88dc50\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bb56507ff8b1a88dc50fb2ba0b2f890e', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bf9891b2cd77d863246\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bf9891b2cd77d86324678d4bd51c4b1d', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *108
                trace: *109
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":442.781,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"ed54d8b6ffa9ddb076fb54a62d3a4d18\",\"retries\":0,\"wait_ms\":77.241,\"hold_ms\":365.467,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:internal\",\"title\":\"Internal error\",\"status\":500,\"detail\":\"at the acquire step, redis rejected the command: \\\"REJECTED\\\": locklab_source_probe\",\"outcome\":\"error\"}\n"
                endings: &123 {A: *27, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
                logs:
                  B: "2027-01-01T19:46:59.439634Z  WARN locklab_shop::order::log: purchase failed lock=\"safe\" product=default outcome=\"error\" reason=at the acquire step, redis rejected the command: \"REJECTED\": locklab_source_probe order_id=\"c64a7e93e0061709607b1d6d9bcc334f\" duration_ms=132.667 wait_ms=132.609 work_ms=0.0 hold_ms=0.0 retries=0\n"
                state:
                  clock: {start: 1798832819.0915911, length: 0.6214404106140137}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *121
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 5000}]], *122, [[{Expiring: 9961}], [{Expiring: 9961}]], [[{Expiring: 9950}], [{Expiring: 9928}]], [[{Expiring: 9856}], [{Expiring: 9819}]], [[{Expiring: 15973}], [{Expiring: 15965}]], [[{Expiring: 15933}], [{Expiring: 15913}]], [[{Expiring: 15884}], [Absent]]]
            has_references: false
          - trial: {plan: *103, conditions: &124 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 966ed51e4a1f97801c4\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "966ed51e4a1f97801c473e42a953eb68", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c1892281fc984074400\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c1892281fc984074400c7e1a286ca8c1', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 966ed51e4a1f97801c4\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "966ed51e4a1f97801c473e42a953eb68", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *108
                trace: *109
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24330,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":566.725,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"order_id\":\"0dd606cd9f6c283b4add0acfd8d5a6e5\",\"retries\":0,\"wait_ms\":97.185,\"hold_ms\":469.459,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe
                  status: 503
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:unavailable\",\"title\":\"Backend unavailable\",\"status\":503,\"detail\":\"at the acquire step, redis did not reply, so the outcome is unknown: Connection reset by peer (os error 104)\",\"outcome\":\"unavailable\"}\n"
                endings: *123
                logs:
                  B: "2027-01-01T19:47:00.121810Z  WARN locklab_shop::order::log: purchase failed lock=\"safe\" product=default outcome=\"unavailable\" reason=at the acquire step, redis did not reply, so the outcome is unknown: Connection reset by peer (os error 104) order_id=\"418e217aa8fe255a3ca685b0f0eb0901\" duration_ms=92.924 wait_ms=92.865 work_ms=0.0 hold_ms=0.0 retries=0\n"
                state:
                  clock: {start: 1798832819.817634, length: 0.6150801181793213}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *124
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4983}]], [[{Expiring: 9985}], [{Expiring: 9978}]], [[{Expiring: 9970}], [{Expiring: 9966}]], [[{Expiring: 9925}], [{Expiring: 9903}]], [[{Expiring: 9882}], [{Expiring: 9871}]], [[{Expiring: 15975}], [{Expiring: 15952}]], [[{Expiring: 15892}], [{Expiring: 15868}]], [[{Expiring: 15821}], [Absent]]]
            has_references: false
        sources: {"0": &125 {was_tried: true, traces: [], naming_table: []}, "4": *125}
        failure: null
  unchecked: []
  independent: []
  aborted: null
