Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &8 [[host, !bytes "127.0.0.1:25109"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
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
      - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "c87339207a7887acec0\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &6 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *7
      - *7
      - *7
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &13 {generation: c87339207e7925de73bb7ba0f3bdb0d6@1041ecbe, initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s"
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
      - &14 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2266ed83dcabb138652\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2266ed83dcabb138652ed94865b3ce02", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &18 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &19 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *10
      - {slot: A, statement: &11 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default c87339207e7925de73b\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'c87339207e7925de73bb7ba0f3bdb0d6@1041ecbe', [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &12 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2266ed83dcabb138652\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2266ed83dcabb138652ed94865b3ce02", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &21 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &22 {actor: A, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &23 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &24 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &25 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &26 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &27 {actor: A, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 873290370, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":316.409,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"75a56444075dff4ec5a9af778dd513fb\",\"retries\":0,\"wait_ms\":84.793,\"hold_ms\":231.532,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &29 [&153 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *13, new: {generation: c87339207e7925de73bb7ba0f3bdb0d6@1041ecbe, initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &118 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [6, 56], missed: [0, 5], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &119
      - plan: &63 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *14
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default d95aaf22db5ec388505\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd95aaf22db5ec388505da2562ed6ba19', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *10
        - *15
        - *10
        - *16
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d95aaf22db5ec388505\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd95aaf22db5ec388505da2562ed6ba19', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 54f922ac65aff3766a1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "54f922ac65aff3766a1a9ebac70ad70b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 54f922ac65aff3766a1\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "54f922ac65aff3766a1a9ebac70ad70b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &65
        - &43 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &45 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &46 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &47 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &66 [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &32 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &33 {actor: B, label: 2686738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &34 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &35 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &36 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &37 {actor: B, label: 873290370, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":245.343,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"31296f0b8bb5356395ad5b3364fc8f02\",\"retries\":0,\"wait_ms\":72.78,\"hold_ms\":172.484,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":168.382,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":47.376,\"hold_ms\":120.905,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &38 {A: &28 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *28}
        logs: {}
        state:
          clock: {start: 1798832846.5608947, length: 0.5040762424468994}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *29
          expired_keys: []
          ports: &39 [21492, 22527, 25616, 29219, 33761, 34051, 34963, 35297, 36321, 36387, 36785, 37657, 37891, 38129, 40039, 40169, 40691, 41543, 43731, 45611, 45861, 46123]
          delay_queues: []
          has_unread_keys: false
      - plan: &48 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &49 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b1922716ecaa5efc573\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b1922716ecaa5efc573ca700f5e1a3f5', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - &51 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b1922716ecaa5efc573\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b1922716ecaa5efc573ca700f5e1a3f5', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default d7fad4bfd0551c4021b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd7fad4bfd0551c4021bebf2bdd42e4c5', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d7fad4bfd0551c4021b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd7fad4bfd0551c4021bebf2bdd42e4c5', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace: &55
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &62 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":190.847,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"256a2b39788e668b89e8231891466298\",\"retries\":0,\"wait_ms\":78.841,\"hold_ms\":111.923,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":220.007,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":82.74,\"hold_ms\":137.186,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *38
        logs: {}
        state:
          clock: {start: 1798832847.1518748, length: 0.47521257400512695}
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
      - Schedule:
          run:
            plan: &149 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8ad29712923788454d8\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8ad29712923788454d8c9d3a1a214453", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default afd70c1a85f3537de1b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'afd70c1a85f3537de1ba38d2ab6c58e2', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &41 {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *41, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 65e1238311272b29a5e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "65e1238311272b29a5e07a5d8eb95960", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b5d98b3d898cc2c939e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b5d98b3d898cc2c939e8f469e090ef46', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 42ae6199fc0516db696\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "42ae6199fc0516db69617bf71466dede", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 44eae2f24a4c97758d5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "44eae2f24a4c97758d58d2380f5cc4cb", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &78 {slot: A, statement: *41, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8ad29712923788454d8\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8ad29712923788454d8c9d3a1a214453", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 44eae2f24a4c97758d5\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "44eae2f24a4c97758d58d2380f5cc4cb", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Polled: B}, {Answered: 5}, {Answered: 18}, {Answered: 19}, {Ended: A}, {Answered: 17}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Ended: B}]
            trace:
            - *43
            - *44
            - *45
            - *46
            - *47
            - &81 [&58 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &151 [&59 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&88 {id: {actor: B, label: 3465950469, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: B, label: 3465950469, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&60 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&67 {id: {actor: B, label: 2686738234, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&61 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&68 {id: {actor: B, label: 2686738234, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [&69 {id: {actor: B, label: 2135787052, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [&70 {id: {actor: B, label: 2686738234, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [&71 {id: {actor: B, label: 2135787052, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            - &156 [&80 {id: *26, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [&79 {id: &82 {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 18]
            - [&72 {id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 19]
            - [&73 {id: &171 {actor: B, label: 2686738234, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 17]
            - [&74 {id: &172 {actor: B, label: 2135787052, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: true}, 20]
            - [&75 {id: *35, position: 1, pauses_before: 1, is_uncontended: true}, 21]
            - [&76 {id: &173 {actor: B, label: 2135787052, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: true}, 22]
            - [&77 {id: *37, position: 1, pauses_before: 1, is_uncontended: true}, 23]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1458.243,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"044c8fcbad750c9c18722db916bd3ae8\",\"retries\":0,\"wait_ms\":104.174,\"hold_ms\":1353.987,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1484.057,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1302.564,\"hold_ms\":181.402,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832848.1002693, length: 1.7176814079284668}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &120
        Reference:
          plan: *48
          fault: null
          steps:
          - *49
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 7c6d40b0799d264cd1d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "7c6d40b0799d264cd1d7c2ab9ac8452f", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *50
          - *30
          - *51
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 7c6d40b0799d264cd1d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "7c6d40b0799d264cd1d7c2ab9ac8452f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *52
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 279d41974cdf1b008fe\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "279d41974cdf1b008feab191a3770d8a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *53
          - *31
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 279d41974cdf1b008fe\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "279d41974cdf1b008feab191a3770d8a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *54
          trace: *55
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":167.591,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"116794f56db9e27695a37a653296bd57\",\"retries\":0,\"wait_ms\":67.05,\"hold_ms\":100.454,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":182.407,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":89.519,\"hold_ms\":92.804,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832850.5291336, length: 0.5198512077331543}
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
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 11b89a2eadc4d7a566a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "11b89a2eadc4d7a566a293ef04923062", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default be64224a0fe32e9522c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'be64224a0fe32e9522c0f8a1cdf79054', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - &85 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "c87339207e7925de73b\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default be64224a0fe32e9522c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'be64224a0fe32e9522c0f8a1cdf79054', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &57 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 11b89a2eadc4d7a566a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "11b89a2eadc4d7a566a293ef04923062", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *43
            - &87 [*58, 2]
            - &100 [*59, 3]
            - &101 [*60, 4]
            - &102 [&89 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &103 [*61, 6]
            - &104 [&134 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&135 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&136 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &137 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &138 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &139 [&152 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":278.093,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":184.655,\"hold_ms\":93.353,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":94.033,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"f095733cf514a85465afda1d4f6acbe6\",\"retries\":0,\"wait_ms\":25.973,\"hold_ms\":67.982,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832850.079906, length: 0.32860517501831055}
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
          count: 1
      - &121
        Reference:
          plan: *63
          fault: null
          steps:
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 6fd5bc61eee37fd539c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6fd5bc61eee37fd539c34ab55674e24b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *10
          - *15
          - *10
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6fd5bc61eee37fd539c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6fd5bc61eee37fd539c34ab55674e24b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 38e81ef6b5d14883c89\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "38e81ef6b5d14883c89a686bffee3f2a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *42
          - *20
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 38e81ef6b5d14883c89\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "38e81ef6b5d14883c89a686bffee3f2a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *64
          trace: *65
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":139.771,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"a62b9a4b088807f5d5a64f29cae6635d\",\"retries\":0,\"wait_ms\":49.329,\"hold_ms\":90.36,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":168.004,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":43.609,\"hold_ms\":124.303,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832852.8096678, length: 0.49494290351867676}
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
            plan: {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default d26a6c67019d1cad656\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd26a6c67019d1cad6560394bc614b5e5', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d26a6c67019d1cad656\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd26a6c67019d1cad6560394bc614b5e5', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 9c886106c2f5e29618c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9c886106c2f5e29618c2ba61ce7479dc", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c2cbba07db93ccb23d1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c2cbba07db93ccb23d117d0810994db6', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default ecaf49e5a802c9e2166\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ecaf49e5a802c9e2166948a6f71f2d3c', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 1a46afacb82450ea21a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1a46afacb82450ea21ad480071e6a6bb", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default be77cd0bd616b4e08d3\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'be77cd0bd616b4e08d3e34c3d10716e1', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default be77cd0bd616b4e08d3\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'be77cd0bd616b4e08d3e34c3d10716e1', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: B}, {Answered: 6}, {Ended: A}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}]
            trace:
            - *43
            - *44
            - *45
            - *46
            - *47
            - *66
            - &143 [*58, 7]
            - &144 [*59, 8]
            - [*60, 9]
            - [*67, 10]
            - [*61, 11]
            - [*68, 12]
            - [*69, 13]
            - [*70, 14]
            - [*71, 15]
            - [*72, 6]
            - [*73, 16]
            - &128 [*74, 17]
            - &129 [*75, 18]
            - &130 [*76, 19]
            - &131 [*77, 20]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1301.564,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"5a6cad2b510193ead5cc48a84e53a670\",\"retries\":0,\"wait_ms\":42.93,\"hold_ms\":1258.548,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1316.512,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1252.487,\"hold_ms\":63.938,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832851.257594, length: 1.4356653690338135}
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
          count: 41
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 14473003f1a4db55466\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "14473003f1a4db554669d9e9849fc4c3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8fbb93f9b58993e9dc8\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8fbb93f9b58993e9dc82b4b1f52140c1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 55c82e115d0a23dc134\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "55c82e115d0a23dc134b59d96a37729d", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 122f7cccb292633969b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "122f7cccb292633969bfe03e4148d456", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 4784512c21e582740c5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4784512c21e582740c5dd987203af591", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d104175123d51fbffd7\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd104175123d51fbffd7df234b356768a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *78
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 14473003f1a4db55466\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "14473003f1a4db554669d9e9849fc4c3", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d104175123d51fbffd7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd104175123d51fbffd7df234b356768a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Polled: B}, {Answered: 4}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}, {Answered: 14}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Ended: B}]
            trace:
            - *43
            - *44
            - *45
            - *46
            - [*58, 5]
            - [*59, 6]
            - [*60, 7]
            - [*67, 8]
            - [*61, 9]
            - [*68, 10]
            - [*69, 11]
            - [*70, 12]
            - [*71, 13]
            - [&127 {id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [*79, 15]
            - [*80, 16]
            - [*72, 17]
            - [*73, 14]
            - [*74, 18]
            - [*75, 19]
            - [*76, 20]
            - [*77, 21]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1688.081,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"c3b58d9e61431e493afdc43f5f52f9a8\",\"retries\":0,\"wait_ms\":76.168,\"hold_ms\":1611.826,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1647.544,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1556.216,\"hold_ms\":91.22,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832856.8538527, length: 1.831984043121338}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 8
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26, *33], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b4475c74a61c1d4b518\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b4475c74a61c1d4b518bfb931d93ad7e', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8382475ebf6373914ac\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8382475ebf6373914acf172749d5dd61", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *78
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b4475c74a61c1d4b518\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b4475c74a61c1d4b518bfb931d93ad7e', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8382475ebf6373914ac\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8382475ebf6373914acf172749d5dd61", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *43
            - *44
            - *45
            - *46
            - *47
            - *81
            - [&93 {id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *82, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&94 {id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [&95 {id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&96 {id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - [&97 {id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [&98 {id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [&99 {id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":631.468,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"31e3d98e5796fd8e80a806dc83a656a2\",\"retries\":0,\"wait_ms\":115.41,\"hold_ms\":515.976,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":557.773,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":431.574,\"hold_ms\":126.108,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832865.5250387, length: 0.9920520782470703}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22, *62], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 9a7577723dea98b9282\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9a7577723dea98b92829553543ba00ac", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *83
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 47cb4498485d564ffde\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "47cb4498485d564ffde7689e4a2a9bd3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *84
            - *56
            - *85
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8abc731002e81dd249d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8abc731002e81dd249d5585deecf172e", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 1d9ee5608832b22cc58\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1d9ee5608832b22cc5849b677695dd5b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b7f26e1a1f8f25f52ad\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b7f26e1a1f8f25f52ad2babedc6264d0', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default c319f7a6cc025d33d38\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c319f7a6cc025d33d389ebfd3d91c33f', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 47cb4498485d564ffde\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "47cb4498485d564ffde7689e4a2a9bd3", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *57
            - *86
            - *57
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c319f7a6cc025d33d38\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c319f7a6cc025d33d389ebfd3d91c33f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: A}, {Answered: 8}, {Answered: 17}, {Ended: B}, {Answered: 16}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Ended: A}]
            trace:
            - *43
            - *87
            - [*88, 3]
            - &124 [*59, 4]
            - &125 [*60, 5]
            - &133 [*89, 6]
            - &126 [*61, 7]
            - &90 [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - &105 [&91 {id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - &106 [{id: {actor: A, label: 2686738234, occurrence: 1}, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - &107 [&92 {id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 11]
            - &108 [{id: {actor: A, label: 2686738234, occurrence: 2}, position: 0, pauses_before: 2, is_uncontended: false}, 12]
            - &109 [{id: {actor: A, label: 2135787052, occurrence: 3}, position: 0, pauses_before: 2, is_uncontended: false}, 13]
            - &110 [{id: {actor: A, label: 2686738234, occurrence: 3}, position: 0, pauses_before: 2, is_uncontended: false}, 14]
            - &111 [{id: {actor: A, label: 2135787052, occurrence: 4}, position: 0, pauses_before: 2, is_uncontended: false}, 15]
            - [{id: *62, position: 1, pauses_before: 2, is_uncontended: false}, 8]
            - [&112 {id: *37, position: 1, pauses_before: 2, is_uncontended: false}, 17]
            - &113 [{id: {actor: A, label: 2686738234, occurrence: 4}, position: 0, pauses_before: 2, is_uncontended: true}, 16]
            - [&114 {id: {actor: A, label: 2135787052, occurrence: 5}, position: 0, pauses_before: 2, is_uncontended: true}, 18]
            - [&115 {id: *24, position: 0, pauses_before: 2, is_uncontended: true}, 19]
            - [&116 {id: {actor: A, label: 2135787052, occurrence: 6}, position: 0, pauses_before: 2, is_uncontended: true}, 20]
            - [&117 {id: *27, position: 0, pauses_before: 2, is_uncontended: true}, 21]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":2282.554,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":2214.102,\"hold_ms\":68.368,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":2006.528,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"2babca228ad96a1a7b615d460991d965\",\"retries\":0,\"wait_ms\":164.534,\"hold_ms\":1841.679,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832870.9607372, length: 2.300506830215454}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 11
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22, *33], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5f9af0eb84ede08672a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5f9af0eb84ede08672a4edd92340e38c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default f57a886509a5f11feb0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'f57a886509a5f11feb0b2d070ae3ce2a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5f9af0eb84ede08672a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5f9af0eb84ede08672a4edd92340e38c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f57a886509a5f11feb0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f57a886509a5f11feb0b2d070ae3ce2a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *43
            - *87
            - *90
            - [*91, 4]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [*92, 6]
            - [*93, 7]
            - [*94, 8]
            - [*95, 3]
            - &145 [*96, 9]
            - &146 [*97, 10]
            - &147 [*98, 11]
            - &148 [*99, 12]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":88.335,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"d13bd1d1ddb604db8141854043e6ba81\",\"retries\":0,\"wait_ms\":35.742,\"hold_ms\":52.51,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":113.097,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":92.266,\"hold_ms\":20.746,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832874.50154, length: 0.1462233066558838}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 13
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22, *37], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 706ef6c589a6663fa70\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "706ef6c589a6663fa7093c01a0559155", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 35d8cf8d72ecbd49f21\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "35d8cf8d72ecbd49f2150b4d70fa08ef", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *84
            - *56
            - *85
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 35d8cf8d72ecbd49f21\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "35d8cf8d72ecbd49f2150b4d70fa08ef", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 51382aa7b4b31ff3375\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "51382aa7b4b31ff3375ad650bfb77452", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default d7bc20eadc00540ed6d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd7bc20eadc00540ed6d4c93c5229f733', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5dfd6e379c506fadcee\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5dfd6e379c506fadcee37f19ee9f5d51", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default cfca7dd0cc96f8cf7cb\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'cfca7dd0cc96f8cf7cb04816f173fb04', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *57
            - *86
            - *57
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default cfca7dd0cc96f8cf7cb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'cfca7dd0cc96f8cf7cb04816f173fb04', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: A}, {Answered: 8}, {Ended: B}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: A}]
            trace:
            - *43
            - *87
            - *100
            - *101
            - *102
            - *103
            - *104
            - *90
            - *105
            - *106
            - *107
            - *108
            - *109
            - *110
            - *111
            - [*112, 8]
            - *113
            - [*114, 17]
            - [*115, 18]
            - [*116, 19]
            - [*117, 20]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1268.837,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1142.454,\"hold_ms\":126.289,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1030.332,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"0db58e1064781e700421319e43c1f854\",\"retries\":0,\"wait_ms\":43.787,\"hold_ms\":986.457,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832899.93903, length: 1.4541397094726562}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 34
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: *118
      baseline:
        serial: *119
        order_varies: false
        entries:
        - *120
        - *121
        - Reference:
            plan: *63
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default eb7041ef6d3f1e31120\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'eb7041ef6d3f1e31120a51f60566b32c', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default eb7041ef6d3f1e31120\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'eb7041ef6d3f1e31120a51f60566b32c', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0abdc92f25db3628ee5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0abdc92f25db3628ee5fae48cdee3a91", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0abdc92f25db3628ee5\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0abdc92f25db3628ee5fae48cdee3a91", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *64
            trace: *65
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":143.012,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"9755e5ee1d7b507f1098b606aa2dc7fd\",\"retries\":0,\"wait_ms\":37.948,\"hold_ms\":104.974,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":50.637,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":26.242,\"hold_ms\":24.307,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832946.1615834, length: 0.23871684074401855}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *63
            fault: null
            steps:
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ef0112b9c55e27c820f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ef0112b9c55e27c820f893b2efee1289', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ef0112b9c55e27c820f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ef0112b9c55e27c820f893b2efee1289', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d02691caae4015d8825\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd02691caae4015d88259ed05d529c536', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - *42
            - *20
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d02691caae4015d8825\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd02691caae4015d88259ed05d529c536', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *64
            trace: *65
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":324.0,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"bcb01d795ae442b759aba56727c79e9d\",\"retries\":0,\"wait_ms\":119.89,\"hold_ms\":203.997,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":82.294,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":31.142,\"hold_ms\":51.051,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832955.4135873, length: 0.5120992660522461}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *29
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:default']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *63, conditions: &122 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default adaa677802ac50bdf19\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'adaa677802ac50bdf197de777deaaa81', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default adaa677802ac50bdf19\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'adaa677802ac50bdf197de777deaaa81', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5a909116359e58b1043\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5a909116359e58b1043b4606c55e7377", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5a909116359e58b1043\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5a909116359e58b1043b4606c55e7377", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *64
                trace: *65
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":172.323,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"2e0ae17b2fd73086955c5a01eb2b1ede\",\"retries\":0,\"wait_ms\":59.23,\"hold_ms\":113.007,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":284.881,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":103.588,\"hold_ms\":181.206,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832941.065666, length: 0.531205415725708}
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
                  conditions: *122
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], &141 [[{Expiring: 9993}], [{Expiring: 9979}]], [[{Expiring: 9969}], [{Expiring: 9968}]], [[{Expiring: 9945}], [{Expiring: 9923}]], [[{Expiring: 9915}], [{Expiring: 9897}]], [[{Expiring: 9893}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9958}], [{Expiring: 9938}]], [[{Expiring: 9927}], [{Expiring: 9901}]], [[{Expiring: 9881}], [{Expiring: 9869}]], [[{Expiring: 9849}], [Absent]]]
            has_references: false
          - trial: {plan: &123 {order: [A, B], pauses: [*23], swaps_workers: false}, conditions: *122, is_replay: false}
            run:
              Ok:
                plan: *123
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 46397360e430dcf565e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "46397360e430dcf565e550aaa3143574", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default ede651ab4fbd9b346e1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ede651ab4fbd9b346e163348e5794b37', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 768909c1f1499114c38\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "768909c1f1499114c38e4df8e5fd88b8", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 56ede7648ea24d9a88a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "56ede7648ea24d9a88ad3c4749f0eac8", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b48fe5d54d8be8a1d94\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b48fe5d54d8be8a1d9455be1470e99bb', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c529b8696b7b3d1a729\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c529b8696b7b3d1a7297dc917dbf3eda', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - *10
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 46397360e430dcf565e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "46397360e430dcf565e550aaa3143574", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c529b8696b7b3d1a729\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c529b8696b7b3d1a7297dc917dbf3eda', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Polled: B}, {Answered: 2}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: A}, {Answered: 12}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}]
                trace:
                - *43
                - *44
                - &132 [*58, 3]
                - *124
                - *125
                - [*67, 6]
                - *126
                - [*68, 8]
                - [*69, 9]
                - [*70, 10]
                - [*71, 11]
                - [{id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 13]
                - [*127, 14]
                - [*80, 15]
                - &157 [*72, 16]
                - [*73, 12]
                - *128
                - *129
                - *130
                - *131
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1805.014,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"42e5bdba48985ea23ecc3270f56ca443\",\"retries\":0,\"wait_ms\":105.249,\"hold_ms\":1699.673,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1811.761,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1711.737,\"hold_ms\":99.935,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832941.6846952, length: 2.0008318424224854}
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
                  conditions: *122
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4988}]]
                  - [[{Expiring: 9935}], [{Expiring: 9935}]]
                  - [[{Expiring: 9933}], [{Expiring: 9930}]]
                  - [[{Expiring: 9848}], [{Expiring: 9821}]]
                  - [[{Expiring: 9800}], [{Expiring: 9696}]]
                  - [[{Expiring: 9612}], [{Expiring: 9611}]]
                  - [[{Expiring: 9600}], [{Expiring: 9588}]]
                  - [[{Expiring: 9440}], [{Expiring: 9408}]]
                  - [[{Expiring: 9368}], [{Expiring: 9265}]]
                  - [[{Expiring: 8536}], [{Expiring: 8501}]]
                  - [[{Expiring: 8464}], [{Expiring: 8463}]]
                  - [[{Expiring: 8429}], [{Expiring: 8422}]]
                  - [[{Expiring: 8404}], [{Expiring: 8401}]]
                  - [[{Expiring: 8378}], [{Expiring: 8362}]]
                  - [[{Expiring: 8320}], [Absent]]
                  - [[Absent], [{Expiring: 4997}]]
                  - [[{Expiring: 9985}], [{Expiring: 9978}]]
                  - [[{Expiring: 9965}], [{Expiring: 9957}]]
                  - [[{Expiring: 9948}], [{Expiring: 9946}]]
                  - [[{Expiring: 9924}], [Absent]]
            has_references: false
          - trial: {plan: *123, conditions: &140 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *123
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5a4b9f922d736d6a54e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5a4b9f922d736d6a54e449814c7cbdb1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d0d32b60a760fb6f6b6\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd0d32b60a760fb6f6b66c1be7f8d3edf', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *84
                - *56
                - *85
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d0d32b60a760fb6f6b6\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd0d32b60a760fb6f6b66c1be7f8d3edf', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *86
                - *57
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5a4b9f922d736d6a54e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5a4b9f922d736d6a54e449814c7cbdb1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *43
                - *44
                - *132
                - *124
                - *125
                - *133
                - *126
                - [*134, 8]
                - [*135, 9]
                - [*136, 2]
                - *137
                - *138
                - *139
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":311.822,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":72.371,\"hold_ms\":239.367,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":156.803,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"6b37051b41f5cedb8a2b3d643663f97a\",\"retries\":0,\"wait_ms\":61.81,\"hold_ms\":94.884,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832943.7772465, length: 0.3386366367340088}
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
                  conditions: *140
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4982}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4986}]], *141, [[{Expiring: 9977}], [{Expiring: 9977}]], [[{Expiring: 9960}], [{Expiring: 9958}]], [[{Expiring: 9943}], [{Expiring: 9929}]], [[{Expiring: 9908}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &142 {order: [A, B], pauses: [*27, *34], swaps_workers: false}, conditions: *140, is_replay: false}
            run:
              Ok:
                plan: *142
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2d8e6fb710f04c09930\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2d8e6fb710f04c0993026976698cb38a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2d8e6fb710f04c09930\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2d8e6fb710f04c0993026976698cb38a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default afc61a2ccdfeaa99b30\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'afc61a2ccdfeaa99b30eddf665275926', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default afc61a2ccdfeaa99b30\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'afc61a2ccdfeaa99b30eddf665275926', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *66
                - *143
                - *144
                - [*94, 6]
                - *145
                - *146
                - *147
                - *148
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":388.072,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"69945de579a87be8343097a7c914c374\",\"retries\":0,\"wait_ms\":80.935,\"hold_ms\":307.036,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":143.884,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":25.894,\"hold_ms\":117.899,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832944.2569942, length: 0.5162434577941895}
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
                  conditions: *140
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4988}]], [[{Expiring: 9979}], [{Expiring: 9974}]], [[{Expiring: 9959}], [{Expiring: 9909}]], [[{Expiring: 9880}], [{Expiring: 9878}]], [[{Expiring: 9831}], [{Expiring: 9808}]], [[Absent], [Absent]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9983}], [{Expiring: 9976}]], [[{Expiring: 9953}], [{Expiring: 9952}]], [[{Expiring: 9951}], [{Expiring: 9942}]], [[{Expiring: 9939}], [{Expiring: 9921}]], [[{Expiring: 9919}], [Absent]]]
            has_references: false
          - trial: {plan: *149, conditions: *140, is_replay: false}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default db2d2a1770a55a7502b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'db2d2a1770a55a7502b852a1d420702f', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 45068d8f3e2693e60f9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "45068d8f3e2693e60f9a7de60dfa903a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *84
                - *56
                - *85
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 45068d8f3e2693e60f9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "45068d8f3e2693e60f9a7de60dfa903a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default db2d2a1770a55a7502b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'db2d2a1770a55a7502b852a1d420702f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: &150 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default c87339207e7925de73b\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes 'c87339207e7925de73bb7ba0f3bdb0d6@1041ecbe', [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &158 {slot: A, statement: *150, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *81
                - *151
                - &154 [*60, 8]
                - &159 [*89, 9]
                - &155 [*61, 10]
                - &160 [*134, 11]
                - &161 [*135, 12]
                - &162 [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - &163 [*152, 13]
                - &164 [&174 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
                - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 15]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":788.371,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"0917a1811ac08020b1c4fa57440fc43d\",\"retries\":0,\"wait_ms\":76.939,\"hold_ms\":711.341,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":451.061,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"bb69d832a28652773001763f965e2ad9\",\"retries\":0,\"wait_ms\":136.209,\"hold_ms\":314.76,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832944.9609022, length: 0.9941883087158203}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &165 [*153, {key: [0, !bytes 'ledger:default'], old: *13, new: {generation: c87339207e7925de73bb7ba0f3bdb0d6@1041ecbe, initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *140
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9989}], [{Expiring: 9984}]], [[{Expiring: 9962}], [{Expiring: 9961}]], [[{Expiring: 9954}], [{Expiring: 9948}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9976}], [{Expiring: 9945}]], [[{Expiring: 9932}], [{Expiring: 9900}]], [[{Expiring: 9883}], [{Expiring: 9854}]], [[{Expiring: 9816}], [{Expiring: 9772}]], [[{Expiring: 9746}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *149, conditions: *122, is_replay: false}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8af32c34a8d0abe1ce6\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8af32c34a8d0abe1ce6c3e73cf25ff03", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 27b905480d49aed3bee\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "27b905480d49aed3bee0edd9c8ed2dc9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default fdd921e1937328947ca\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fdd921e1937328947cad611c9fd7a11e', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default a7397d535795993b272\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'a7397d535795993b272a28fcd5ec7f92', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 7bc623771db14bf469f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "7bc623771db14bf469ff19739e2020c7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default f03833b4fa4fd6387e6\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'f03833b4fa4fd6387e64b2e9e08eb34b', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8af32c34a8d0abe1ce6\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8af32c34a8d0abe1ce6c3e73cf25ff03", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - *42
                - *20
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f03833b4fa4fd6387e6\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f03833b4fa4fd6387e64b2e9e08eb34b', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Polled: B}, {Answered: 5}, {Answered: 16}, {Ended: A}, {Answered: 15}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}]
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *81
                - *151
                - *154
                - &166 [*67, 9]
                - *155
                - &167 [*68, 11]
                - &168 [*69, 12]
                - &169 [*70, 13]
                - &170 [*71, 14]
                - *156
                - *157
                - [*73, 15]
                - *128
                - *129
                - *130
                - *131
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1639.705,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"1cf8123cae64f70d22386e221576a787\",\"retries\":0,\"wait_ms\":81.149,\"hold_ms\":1558.474,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1878.899,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":4,\"wait_ms\":1727.221,\"hold_ms\":151.587,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832946.6736135, length: 2.0608527660369873}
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
                  conditions: *122
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4990}]]
                  - [[{Expiring: 9980}], [{Expiring: 9977}]]
                  - [[{Expiring: 9968}], [{Expiring: 9964}]]
                  - [[{Expiring: 9956}], [{Expiring: 9955}]]
                  - [[{Expiring: 9925}], [{Expiring: 9920}]]
                  - [[{Expiring: 9909}], [{Expiring: 9908}]]
                  - [[{Expiring: 9856}], [{Expiring: 9855}]]
                  - [[{Expiring: 9846}], [{Expiring: 9845}]]
                  - [[{Expiring: 9800}], [{Expiring: 9797}]]
                  - [[{Expiring: 9781}], [{Expiring: 9778}]]
                  - [[{Expiring: 9507}], [{Expiring: 9504}]]
                  - [[{Expiring: 9501}], [{Expiring: 9496}]]
                  - [[{Expiring: 8715}], [{Expiring: 8714}]]
                  - [[{Expiring: 8677}], [{Expiring: 8625}]]
                  - [[{Expiring: 8583}], [Absent]]
                  - [[Absent], [{Expiring: 4967}]]
                  - [[{Expiring: 9967}], [{Expiring: 9959}]]
                  - [[{Expiring: 9923}], [{Expiring: 9919}]]
                  - [[{Expiring: 9882}], [{Expiring: 9881}]]
                  - [[{Expiring: 9873}], [Absent]]
            has_references: false
          - trial: {plan: *149, conditions: *140, is_replay: true}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default dccd8006fa8e5cace30\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'dccd8006fa8e5cace3011c74dd23ea4d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 6da5eea04e6a9b74e95\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6da5eea04e6a9b74e95fba59220d6ba6", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *84
                - *56
                - *85
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6da5eea04e6a9b74e95\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6da5eea04e6a9b74e95fba59220d6ba6", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default dccd8006fa8e5cace30\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'dccd8006fa8e5cace3011c74dd23ea4d', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *158
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Ended: A}]
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *81
                - *151
                - *154
                - *159
                - *155
                - *160
                - *161
                - *162
                - *163
                - *164
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":736.654,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"3f474b29a88a7aa9f4625a2703580a69\",\"retries\":0,\"wait_ms\":127.569,\"hold_ms\":609.004,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":239.682,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"02a38d4c69734d4dd717fc6f3cf88dc9\",\"retries\":0,\"wait_ms\":95.196,\"hold_ms\":144.398,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832948.9194903, length: 0.8576540946960449}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *165
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *140
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4981}]], [[{Expiring: 9968}], [{Expiring: 9932}]], [[{Expiring: 9924}], [{Expiring: 9915}]], [[{Expiring: 9900}], [{Expiring: 9884}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4978}]], [[{Expiring: 9987}], [{Expiring: 9975}]], [[{Expiring: 9951}], [{Expiring: 9944}]], [[{Expiring: 9939}], [{Expiring: 9925}]], [[{Expiring: 9907}], [{Expiring: 9879}]], [[{Expiring: 9860}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *149, conditions: &175 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 0f08fc059ff635de502\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0f08fc059ff635de50238de3fe408430", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 1f1c21c26c533bb3146\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1f1c21c26c533bb3146a02e1c2087421", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 410389cec39aa9c58ee\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "410389cec39aa9c58ee21a6c1094236c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 9554531b037040cd85c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9554531b037040cd85c837d1fb853905", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 7b232ae3ec5ba7d8cad\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "7b232ae3ec5ba7d8cad0d7c1393038b5", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default f46e24e5e652e6e2952\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'f46e24e5e652e6e29527745746327312', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b8d1044f3f40baa2f82\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b8d1044f3f40baa2f82533e0bdead0f3', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b0048c29b617f01d27b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b0048c29b617f01d27b22b01cb87d1d6', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *83
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c5ff78e034a4b8b3f1a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c5ff78e034a4b8b3f1ad91c531087886', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8ac85a60e7de7c19ef2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8ac85a60e7de7c19ef29dae00d295724", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *56
                - *84
                - *56
                - *85
                - *78
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0f08fc059ff635de502\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0f08fc059ff635de50238de3fe408430", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *158
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Paused: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Ended: B}
                - {Answered: 5}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Ended: A}
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *81
                - *151
                - *154
                - *166
                - *155
                - *167
                - *168
                - *169
                - *170
                - &176 [{id: *171, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - &177 [{id: *172, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - &178 [{id: {actor: B, label: 2686738234, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - &179 [{id: *173, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - &180 [{id: {actor: B, label: 2686738234, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - &181 [{id: {actor: B, label: 2135787052, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [*88, 21]
                - [&182 {id: {actor: B, label: 2686738234, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [&183 {id: {actor: B, label: 2135787052, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [&184 {id: {actor: B, label: 2686738234, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [&185 {id: {actor: B, label: 2135787052, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - &186 [{id: {actor: B, label: 2135787052, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [*89, 27]
                - [&187 {id: {actor: B, label: 2135787052, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [*134, 29]
                - *162
                - [{id: *82, position: 0, pauses_before: 1, is_uncontended: true}, 30]
                - &188 [*152, 31]
                - &189 [*174, 32]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":4594.396,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"d05c222b036903bdd5ee71eb29d68ef3\",\"retries\":0,\"wait_ms\":150.143,\"hold_ms\":4444.167,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":4181.024,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"9cf3edb66819a99127fca4760f327bf0\",\"retries\":8,\"wait_ms\":4066.104,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832950.545824, length: 4.669724464416504}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *165
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *175
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4996}]]
                  - [[{Expiring: 9985}], [{Expiring: 9972}]]
                  - [[{Expiring: 9959}], [{Expiring: 9957}]]
                  - [[{Expiring: 9942}], [{Expiring: 9935}]]
                  - [[{Expiring: 9895}], [{Expiring: 9883}]]
                  - [[{Expiring: 15986}], [{Expiring: 15963}]]
                  - [[{Expiring: 15884}], [{Expiring: 15871}]]
                  - [[{Expiring: 15844}], [{Expiring: 15827}]]
                  - [[{Expiring: 15694}], [{Expiring: 15692}]]
                  - [[{Expiring: 15640}], [{Expiring: 15635}]]
                  - [[{Expiring: 15591}], [{Expiring: 15585}]]
                  - [[{Expiring: 15544}], [{Expiring: 15539}]]
                  - [[{Expiring: 15461}], [{Expiring: 15441}]]
                  - [[{Expiring: 15389}], [{Expiring: 15350}]]
                  - [[{Expiring: 14947}], [{Expiring: 14911}]]
                  - [[{Expiring: 14867}], [{Expiring: 14754}]]
                  - [[{Expiring: 13743}], [{Expiring: 13719}]]
                  - [[{Expiring: 13651}], [{Expiring: 13551}]]
                  - [[{Expiring: 12815}], [{Expiring: 12795}]]
                  - [[{Expiring: 12763}], [{Expiring: 12761}]]
                  - [[{Expiring: 12742}], [{Expiring: 12730}]]
                  - [[{Expiring: 12032}], [{Expiring: 12016}]]
                  - [[{Expiring: 11991}], [{Expiring: 11980}]]
                  - [[{Expiring: 11976}], [{Expiring: 11970}]]
                  - [[{Expiring: 11951}], [{Expiring: 11943}]]
                  - [[{Expiring: 11933}], [{Expiring: 11926}]]
                  - [[{Expiring: 11903}], [{Expiring: 11901}]]
                  - [[{Expiring: 11889}], [{Expiring: 11866}]]
                  - [[{Expiring: 11843}], [{Expiring: 11830}]]
                  - [[{Expiring: 11803}], [{Expiring: 11791}]]
                  - [[{Expiring: 11741}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *149, conditions: *175, is_replay: true}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 14529c7267e7e53dd49\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "14529c7267e7e53dd490cef6028a3697", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *10
                - *15
                - *10
                - *16
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 6e853e9e97c3bece44f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6e853e9e97c3bece44f372450e2b8f73", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 2048b557104287e9a79\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2048b557104287e9a7999a9fc7096433", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5c8e33af3a21d148c20\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5c8e33af3a21d148c20ecb70d0347cf9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0726ab1a5e2253e8a1c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0726ab1a5e2253e8a1c3ed8df323b73e", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default bba8dcf3f1d31b82e42\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bba8dcf3f1d31b82e42280c4539a7ee1', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default b56afd8fadb8f48becf\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b56afd8fadb8f48becf72508ed4566b9', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8c681c554bf5b74984a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8c681c554bf5b74984af04ae693a5ac3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 6762509d40eb652400c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6762509d40eb652400cd15ceb631f31f", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 72dc55d92c6aba03c65\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "72dc55d92c6aba03c6578ecb9c5bbca3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0f92c36bb3511117d2e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0f92c36bb3511117d2ee15774b07040e", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *56
                - *84
                - *56
                - *85
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 14529c7267e7e53dd49\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "14529c7267e7e53dd490cef6028a3697", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *158
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Paused: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Ended: B}
                - {Answered: 5}
                - {Answered: 31}
                - {Answered: 32}
                - {Ended: A}
                trace:
                - *43
                - *44
                - *45
                - *46
                - *47
                - *81
                - *151
                - *154
                - *166
                - *155
                - *167
                - *168
                - *169
                - *170
                - *176
                - *177
                - *178
                - *179
                - *180
                - *181
                - [*182, 21]
                - [*183, 22]
                - [*184, 23]
                - [*185, 24]
                - [{id: {actor: B, label: 2686738234, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - *186
                - [*187, 27]
                - [*89, 28]
                - [{id: {actor: B, label: 2135787052, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [*134, 30]
                - *162
                - *188
                - *189
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26210,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":4275.254,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"75eed85b70d4e4052b06b1c5e44ed251\",\"retries\":0,\"wait_ms\":59.896,\"hold_ms\":4215.264,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open&retry=jitter&wait=4s
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":26245,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":4101.61,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"1bb6b9ba4c9e7a52aa1489ad827d512b\",\"retries\":9,\"wait_ms\":4027.429,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832956.31603, length: 4.3329432010650635}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *165
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *175
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4999}]]
                  - [[{Expiring: 9992}], [{Expiring: 9983}]]
                  - [[{Expiring: 9967}], [{Expiring: 9966}]]
                  - [[{Expiring: 9960}], [{Expiring: 9949}]]
                  - [[{Expiring: 9928}], [{Expiring: 9923}]]
                  - [[{Expiring: 15984}], [{Expiring: 15979}]]
                  - [[{Expiring: 15940}], [{Expiring: 15927}]]
                  - [[{Expiring: 15880}], [{Expiring: 15865}]]
                  - [[{Expiring: 15779}], [{Expiring: 15770}]]
                  - [[{Expiring: 15744}], [{Expiring: 15737}]]
                  - [[{Expiring: 15409}], [{Expiring: 15405}]]
                  - [[{Expiring: 15372}], [{Expiring: 15371}]]
                  - [[{Expiring: 14640}], [{Expiring: 14640}]]
                  - [[{Expiring: 14615}], [{Expiring: 14604}]]
                  - [[{Expiring: 14273}], [{Expiring: 14264}]]
                  - [[{Expiring: 14231}], [{Expiring: 14228}]]
                  - [[{Expiring: 14069}], [{Expiring: 14064}]]
                  - [[{Expiring: 14031}], [{Expiring: 14012}]]
                  - [[{Expiring: 13452}], [{Expiring: 13451}]]
                  - [[{Expiring: 13432}], [{Expiring: 13424}]]
                  - [[{Expiring: 13268}], [{Expiring: 13267}]]
                  - [[{Expiring: 13240}], [{Expiring: 13236}]]
                  - [[{Expiring: 12004}], [{Expiring: 12003}]]
                  - [[{Expiring: 11988}], [{Expiring: 11987}]]
                  - [[{Expiring: 11979}], [{Expiring: 11979}]]
                  - [[{Expiring: 11963}], [{Expiring: 11962}]]
                  - [[{Expiring: 11952}], [{Expiring: 11946}]]
                  - [[{Expiring: 11941}], [{Expiring: 11936}]]
                  - [[{Expiring: 11920}], [{Expiring: 11918}]]
                  - [[{Expiring: 11895}], [{Expiring: 11885}]]
                  - [[{Expiring: 11875}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
        sources: {"0": &190 {was_tried: true, traces: [], naming_table: []}, "4": *190, "7": *190}
        failure: null
  unchecked: []
  independent: []
  aborted: null
