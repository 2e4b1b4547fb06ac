Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &8 [[host, !bytes "127.0.0.1:21779"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &9 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; GET lock:; SET lock: lock:; SETNX lock: lock:; PSETEX lock: lock: lock:; INCR lock:; INCRBY lock: lock:; DECRBY lock: lock:; DEL lock:; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:'], keys: [[GET, !bytes 'lock:'], [SET, !bytes 'lock:'], [SETNX, !bytes 'lock:'], [PSETEX, !bytes 'lock:'], [INCR, !bytes 'lock:'], [INCRBY, !bytes 'lock:'], [DECRBY, !bytes 'lock:'], [DEL, !bytes 'lock:'], [EXISTS, !bytes 'lock:'], [PEXPIRE, !bytes 'lock:'], [PTTL, !bytes 'lock:'], [HGET, !bytes 'lock:'], [HMGET, !bytes 'lock:'], [HSET, !bytes 'lock:'], [HINCRBY, !bytes 'lock:'], [ZADD, !bytes 'lock:'], [ZCARD, !bytes 'lock:'], [ZRANGE, !bytes 'lock:'], [ZREM, !bytes 'lock:'], [ZSCORE, !bytes 'lock:'], [RPUSH, !bytes 'lock:'], [LPOP, !bytes 'lock:'], [LREM, !bytes 'lock:'], [LINDEX, !bytes 'lock:'], [LLEN, !bytes 'lock:'], [LRANGE, !bytes 'lock:'], [LTRIM, !bytes 'lock:'], [UNWATCH, []], [TIME, []], [EVALSHA, []], [SCRIPT, !bytes 'LOAD'], [PUBLISH, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [GET, SET, SETNX, PSETEX, INCR, INCRBY, DECRBY, DEL]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: ERR wrong number of arguments for 'get' command, conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &1 {Redis: {name: WATCH, text: 'WATCH lock:', arguments: [!bytes 'lock:'], keys: [[WATCH, !bytes 'lock:']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; BLPOP lock: lock:; GET; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:'], keys: [[BLPOP, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [BLPOP, GET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Error: {message: EXECABORT Transaction discarded because of previous errors., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; PUBSUB NUMSUB lock:; GET; EXEC', arguments: [!bytes 'NUMSUB', !bytes 'lock:'], keys: [[PUBSUB, !bytes 'NUMSUB'], [GET, []]], script_hash: null, parts: [PUBSUB, GET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0789e4235123f6a59ca\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &6 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *7
      - *7
      - *7
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: true}
      events: []
      trace:
      - [{id: {actor: A, label: 301634382, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: {actor: A, label: 1664054730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: {actor: A, label: 581141901, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: {actor: A, label: 1664054730, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: {actor: A, label: 1984436282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: {actor: A, label: 1772313717, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 1772313717, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 1690549626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 1690549626, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 3102756943, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: {actor: A, label: 73794450, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      - [{id: {actor: A, label: 73794450, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 1772313717, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
      - [{id: {actor: A, label: 40145858, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 16]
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &13 {generation: "0789e4231f2736194cd30e1e2ee454f5@37f715e8", initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=early-release"
    headers: *8
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *9
      fault: null
      steps:
      - &14 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default a0111a9d7524e519a8b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'a0111a9d7524e519a8be166644eca957', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &18 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &19 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *10
      - {slot: A, statement: &11 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default a0111a9d7524e519a8b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'a0111a9d7524e519a8be166644eca957', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &12 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default 0789e4231f2736194cd\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes "0789e4231f2736194cd30e1e2ee454f5@37f715e8", [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &21 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &22 {actor: A, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &23 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &24 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &25 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &26 {actor: A, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 873290370, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &27 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=early-release', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":281.702,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"c51a141fa4e5631d88cbf6a2bbbfb74a\",\"retries\":0,\"wait_ms\":112.432,\"hold_ms\":89.422,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &29 [&92 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *13, new: {generation: "0789e4231f2736194cd30e1e2ee454f5@37f715e8", initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &117 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &118
      - plan: &40 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *14
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default cffe34e4fc01ab03251\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'cffe34e4fc01ab03251d20b85fcbfa68', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *10
        - *15
        - *10
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default cffe34e4fc01ab03251\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'cffe34e4fc01ab03251d20b85fcbfa68', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - &41 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 1ab709000ca1a907110\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1ab709000ca1a9071103cbeab23ad583", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 1ab709000ca1a907110\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "1ab709000ca1a9071103cbeab23ad583", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &44
        - &60 [&47 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &86 [&48 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &87 [&49 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &88 [&50 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &89 [&51 {id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &90 [&52 {id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&53 {id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&54 {id: &32 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &55 [{id: &33 {actor: B, label: 2686738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &56 [{id: &34 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &57 [{id: &35 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &58 [{id: &36 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &59 [{id: &37 {actor: B, label: 873290370, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=early-release
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":269.664,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"ed092884f4cfb7fe854d4148f2ec1126\",\"retries\":0,\"wait_ms\":30.64,\"hold_ms\":187.139,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=early-release
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":236.554,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":105.339,\"hold_ms\":131.128,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &38 {A: &28 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *28}
        logs: {}
        state:
          clock: {start: 1798832827.0007296, length: 0.7246928215026855}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *29
          expired_keys: []
          ports: &39 [15421, 24958, 25843, 29747, 33145, 34271, 34599, 34761, 35069, 36165, 36213, 37537, 38043, 39697, 39813, 40771, 40865, 41313, 41511, 41845, 41867, 42337]
          delay_queues: []
          has_unread_keys: false
      - plan: &67 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 42980a5d07d928e4da4\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "42980a5d07d928e4da4897f871ccc1ec", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 42980a5d07d928e4da4\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "42980a5d07d928e4da4897f871ccc1ec", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default e04a0d222fcea4bd6d4\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'e04a0d222fcea4bd6d4f46fb489e2e76', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default e04a0d222fcea4bd6d4\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'e04a0d222fcea4bd6d4f46fb489e2e76', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace:
        - [&70 {id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&71 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&72 {id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&73 {id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&74 {id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&75 {id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&76 {id: &91 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&77 {id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &78 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &79 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &80 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &81 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &82 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=early-release
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":226.203,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"10b1890810c0ea7486e9def3f70bfd73\",\"retries\":0,\"wait_ms\":88.554,\"hold_ms\":93.447,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=early-release
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":111.52,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":38.465,\"hold_ms\":72.976,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *38
        logs: {}
        state:
          clock: {start: 1798832827.796836, length: 0.44602298736572266}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *29
          expired_keys: []
          ports: *39
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &119
        Reference:
          plan: *40
          fault: null
          steps:
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 53da262d51a2f6e2645\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "53da262d51a2f6e2645f258a15d7f6ed", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *10
          - *15
          - *10
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 53da262d51a2f6e2645\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "53da262d51a2f6e2645f258a15d7f6ed", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *41
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default e674843d24e949ac9d0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'e674843d24e949ac9d0064de3c64fc55', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *42
          - *20
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default e674843d24e949ac9d0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'e674843d24e949ac9d0064de3c64fc55', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *43
          trace: *44
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":113.33,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"909504da45342d79be7c9320cdb33614\",\"retries\":0,\"wait_ms\":20.502,\"hold_ms\":75.049,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":88.202,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":22.221,\"hold_ms\":65.899,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832829.5731828, length: 0.24127817153930664}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &120
        Reference:
          plan: *40
          fault: null
          steps:
          - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5e0cb075d2328dffaa8\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5e0cb075d2328dffaa874e25d5edbdfa", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &45 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5e0cb075d2328dffaa8\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5e0cb075d2328dffaa874e25d5edbdfa", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0538fa57b4c9984aae7\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0538fa57b4c9984aae7310b301a70d88", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &46 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0538fa57b4c9984aae7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0538fa57b4c9984aae7310b301a70d88", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 0}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
          trace:
          - [*47, 1]
          - &61 [*48, 2]
          - &62 [*49, 3]
          - &63 [*50, 4]
          - &64 [*51, 5]
          - &65 [*52, 6]
          - &66 [*53, 7]
          - [*54, 0]
          - *55
          - *56
          - *57
          - *58
          - *59
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":200.736,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"6f9f633c5f0d0796eef6082dc9cbc515\",\"retries\":0,\"wait_ms\":75.451,\"hold_ms\":104.906,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":422.133,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":294.847,\"hold_ms\":127.2,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832830.1091418, length: 0.46390485763549805}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &121
        Reference:
          plan: *40
          fault: null
          steps:
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 26db48662d70570996b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "26db48662d70570996b50c064d2a7eb9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *10
          - *15
          - *10
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 26db48662d70570996b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "26db48662d70570996b50c064d2a7eb9", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - *41
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 61de68ebb5e1e61cb2d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "61de68ebb5e1e61cb2daee3a9acf2dd0", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *42
          - *20
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 61de68ebb5e1e61cb2d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "61de68ebb5e1e61cb2daee3a9acf2dd0", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *43
          trace: *44
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":169.067,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"bfe94133922392ad4cdd3734799562d3\",\"retries\":0,\"wait_ms\":39.186,\"hold_ms\":77.201,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":121.05,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":39.971,\"hold_ms\":80.974,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832830.8257341, length: 1.442183017730713}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &122
        Reference:
          plan: *40
          fault: null
          steps:
          - *14
          - *41
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 4593c01481c4b94b253\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4593c01481c4b94b2534406b54844ca1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *10
          - *15
          - *10
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 4593c01481c4b94b253\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "4593c01481c4b94b2534406b54844ca1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0df966ad659d140edec\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0df966ad659d140edecdecc19c5237a1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *42
          - *20
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0df966ad659d140edec\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0df966ad659d140edecdecc19c5237a1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
          trace:
          - *60
          - *61
          - *62
          - *63
          - *64
          - *65
          - *66
          - [*54, 1]
          - *55
          - *56
          - *57
          - *58
          - *59
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":152.066,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"dd6b35d37a9f3deaadd27aedf85cc1f3\",\"retries\":0,\"wait_ms\":42.69,\"hold_ms\":81.253,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":291.944,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":248.539,\"hold_ms\":43.314,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832832.4110997, length: 0.3265678882598877}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &123
        Reference:
          plan: *67
          fault: null
          steps:
          - {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 41ad0abb313a96d63a9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "41ad0abb313a96d63a94bf7f9c94dec1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &68 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 41ad0abb313a96d63a9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "41ad0abb313a96d63a94bf7f9c94dec1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 26d1494d6aa1399b65e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "26d1494d6aa1399b65e0dd40dec2cfe5", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &69 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 26d1494d6aa1399b65e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "26d1494d6aa1399b65e0dd40dec2cfe5", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 0}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
          trace:
          - [*70, 1]
          - [*71, 2]
          - [*72, 3]
          - [*73, 4]
          - [*74, 5]
          - [*75, 6]
          - [*76, 7]
          - [*77, 0]
          - *78
          - *79
          - *80
          - *81
          - *82
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":70.51,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"4ce7b83a2911fc15832c54ffe30e8d11\",\"retries\":0,\"wait_ms\":30.869,\"hold_ms\":21.828,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=early-release
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":158.599,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":126.822,\"hold_ms\":31.694,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832832.821382, length: 0.18087124824523926}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &93 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 9e0649c2ec196221b64\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9e0649c2ec196221b6450e9b165cbb32", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9e0649c2ec196221b64\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9e0649c2ec196221b6450e9b165cbb32", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8793d5b6b1f444001f7\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8793d5b6b1f444001f76529a612e8a35", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8793d5b6b1f444001f7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8793d5b6b1f444001f76529a612e8a35", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &95 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0789e4231f2736194cd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &84 {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &85 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default 0789e4231f2736194cd\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes "0789e4231f2736194cd30e1e2ee454f5@37f715e8", [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *84, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &96 {slot: A, statement: *85, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 6}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
            trace:
            - *60
            - *86
            - *87
            - *88
            - *89
            - *90
            - &97 [&107 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &98 [&108 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &99 [&111 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &100 [&112 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &101 [&113 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &102 [&114 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &103 [&115 {id: *91, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - &104 [&109 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - [&105 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            - [{id: {actor: A, label: 3465950469, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 16]
            - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 17]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":502.189,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"2848665eb517776ebb262203b306e339\",\"retries\":0,\"wait_ms\":70.681,\"hold_ms\":127.94,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":209.431,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"e2ae972852bb96b1b903cca76f82665f\",\"retries\":0,\"wait_ms\":50.369,\"hold_ms\":119.409,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832828.422129, length: 0.6778614521026611}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &106 [*92, {key: [0, !bytes 'ledger:default'], old: *13, new: {generation: "0789e4231f2736194cd30e1e2ee454f5@37f715e8", initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *93
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 37884e1d5374081aa89\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "37884e1d5374081aa895d55da181b21a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 37884e1d5374081aa89\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "37884e1d5374081aa895d55da181b21a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default fd62d341a91ec3ef6ab\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fd62d341a91ec3ef6ab386a6326c98d4', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *83
            - *94
            - *83
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fd62d341a91ec3ef6ab\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fd62d341a91ec3ef6ab386a6326c98d4', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *95
            - *96
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 6}, {Answered: 14}, {Ended: A}]
            trace:
            - *60
            - *86
            - *87
            - *88
            - *89
            - *90
            - *97
            - *98
            - *99
            - *100
            - *101
            - *102
            - *103
            - *104
            - [*105, 14]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":367.855,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"2f27d9981d827b9cefc287252c81485f\",\"retries\":0,\"wait_ms\":55.59,\"hold_ms\":55.961,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":126.207,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"4981e9fc7b4d25f35e7f547ecb2cc4f6\",\"retries\":0,\"wait_ms\":47.504,\"hold_ms\":65.107,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832833.089479, length: 0.5036234855651855}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *106
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *26, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default d535d20121834f40217\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd535d20121834f402174cde74299a46a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d535d20121834f40217\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd535d20121834f402174cde74299a46a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 16e167cffba34093403\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "16e167cffba34093403df64cb5cd5860", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *16
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 5}, {Answered: 8}, {Ended: A}]
            trace:
            - *60
            - *86
            - *87
            - *88
            - *89
            - &139 [*107, 6]
            - &140 [*108, 7]
            - [&116 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &129 [*109, 8]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":129.561,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"705043731fe8feedfaccb4e936f0da9c\",\"retries\":0,\"wait_ms\":18.834,\"hold_ms\":77.827,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":8.083,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":7.99,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832834.8828123, length: 0.18580079078674316}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b50b13eec4e6fbf006d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b50b13eec4e6fbf006dc1f80dc5d19c6', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 9c2b7896542b7ed0dc8\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9c2b7896542b7ed0dc8c87773fb7dad3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *83
            - *94
            - *83
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9c2b7896542b7ed0dc8\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9c2b7896542b7ed0dc8c87773fb7dad3", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *95
            - &110 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &130 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *110
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b50b13eec4e6fbf006d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b50b13eec4e6fbf006dc1f80dc5d19c6', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *60
            - [*107, 2]
            - [*108, 3]
            - [*111, 4]
            - [*112, 5]
            - [*113, 6]
            - [*114, 7]
            - [*115, 8]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&126 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &134 [&127 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &135 [&128 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &136 [*116, 12]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":245.007,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":172.123,\"hold_ms\":72.786,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=early-release
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":113.468,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"7413f818cd421d8303850f3c600950b8\",\"retries\":0,\"wait_ms\":22.694,\"hold_ms\":59.068,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832835.148384, length: 0.29272961616516113}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: &141 {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
    locks:
    - operations: *117
      baseline:
        serial: *118
        order_varies: false
        entries:
        - *119
        - *120
        - *121
        - *122
        - *123
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:default']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *40, conditions: &124 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 755a6abec9926102e43\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "755a6abec9926102e434cc87d2bdd41d", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 755a6abec9926102e43\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "755a6abec9926102e434cc87d2bdd41d", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default f79bb013b2c1c819e54\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'f79bb013b2c1c819e54f99954d478e70', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f79bb013b2c1c819e54\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f79bb013b2c1c819e54f99954d478e70', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *43
                trace: *44
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":688.082,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"e960f2b008494b2696928c66d3cfed48\",\"retries\":0,\"wait_ms\":286.641,\"hold_ms\":281.789,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":320.202,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":147.771,\"hold_ms\":172.347,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832837.608715, length: 1.2003893852233887}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *124
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9949}], [{Expiring: 9928}]], [[{Expiring: 9912}], [{Expiring: 9872}]], [[{Expiring: 9848}], [{Expiring: 9804}]], [[{Expiring: 9789}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4976}]], [[{Expiring: 9948}], [{Expiring: 9948}]], [[{Expiring: 9937}], [{Expiring: 9917}]], [[{Expiring: 9895}], [{Expiring: 9895}]], [[{Expiring: 9858}], [Absent]]]
            has_references: false
          - trial: {plan: &125 {order: [A, B], pauses: [*23], swaps_workers: false}, conditions: *124, is_replay: false}
            run:
              Ok:
                plan: *125
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 6c73546a88a08e42dd1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6c73546a88a08e42dd1840835e7ec2f1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default aeee9db6d58e556df37\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'aeee9db6d58e556df37062a563f2de2b', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                - *10
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6c73546a88a08e42dd1\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6c73546a88a08e42dd1840835e7ec2f1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *60
                - *86
                - &131 [*107, 3]
                - &132 [*108, 4]
                - &133 [*126, 2]
                - [*127, 5]
                - [*128, 6]
                - [*116, 7]
                - *129
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":988.534,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"4528681df9122522a2328991b038fee0\",\"retries\":0,\"wait_ms\":81.029,\"hold_ms\":634.587,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":187.667,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":187.59,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832838.8855624, length: 1.0515341758728027}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *124
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9937}], [{Expiring: 9916}]], [[{Expiring: 9858}], [{Expiring: 9783}]], [[{Expiring: 9705}], [{Expiring: 9704}]], [[{Expiring: 9681}], [{Expiring: 9649}]], [[{Expiring: 9638}], [{Expiring: 9580}]], [[{Expiring: 9553}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *125, conditions: &137 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *125
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default fcd180a247d144ab3af\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fcd180a247d144ab3af70930e04e6ed7', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *110
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 01978acd8a27d182230\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "01978acd8a27d1822305a1e2f83f84cf", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *83
                - *94
                - *83
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 01978acd8a27d182230\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "01978acd8a27d1822305a1e2f83f84cf", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *95
                - *130
                - *110
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fcd180a247d144ab3af\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fcd180a247d144ab3af70930e04e6ed7', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *60
                - *86
                - *131
                - *132
                - [*111, 5]
                - [*112, 6]
                - [*113, 7]
                - [*114, 8]
                - [*115, 9]
                - *133
                - *134
                - *135
                - *136
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1289.354,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":107.467,\"hold_ms\":1181.784,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":818.828,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"5e6049849ad73f6b0ca6e799e493c3dc\",\"retries\":0,\"wait_ms\":282.361,\"hold_ms\":424.291,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832840.036837, length: 1.3442749977111816}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *137
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4927}]], [[{Expiring: 9970}], [{Expiring: 9964}]], [[{Expiring: 9911}], [{Expiring: 9816}]], [[{Expiring: 9764}], [{Expiring: 9719}]], [[{Expiring: 9696}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &138 {order: [A, B], pauses: [*26, *34], swaps_workers: false}, conditions: *137, is_replay: false}
            run:
              Ok:
                plan: *138
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 40b4a39e2018328c98f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "40b4a39e2018328c98f1373b0d818bc9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 40b4a39e2018328c98f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "40b4a39e2018328c98f1373b0d818bc9", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 11486f01a128b46dc51\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "11486f01a128b46dc515bf81982ba4ea", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *16
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 11486f01a128b46dc51\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "11486f01a128b46dc515bf81982ba4ea", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Answered: 9}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *60
                - *86
                - *87
                - *88
                - *89
                - *139
                - *140
                - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 12]
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25328,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":428.456,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":\"c1df24c145e032de57f87c7adde07617\",\"retries\":0,\"wait_ms\":75.174,\"hold_ms\":289.737,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=early-release
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25349,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":338.566,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"early-release\",\"order_id\":null,\"retries\":0,\"wait_ms\":122.795,\"hold_ms\":215.678,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832841.478132, length: 0.5912735462188721}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *137
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4970}]], [[{Expiring: 9989}], [{Expiring: 9984}]], [[{Expiring: 9975}], [{Expiring: 9955}]], [[{Expiring: 9942}], [{Expiring: 9929}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4993}]], [[{Expiring: 9975}], [{Expiring: 9968}]], [[{Expiring: 9935}], [{Expiring: 9919}]], [[{Expiring: 9858}], [{Expiring: 9857}]], [[{Expiring: 9836}], [{Expiring: 9834}]], [[{Expiring: 9826}], [{Expiring: 9818}]], [[{Expiring: 9792}], [Absent]]]
            has_references: false
        sources: {"0": *141}
        failure: null
  unchecked: []
  independent: []
  aborted: null
