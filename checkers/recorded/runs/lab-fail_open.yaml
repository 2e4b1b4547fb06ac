Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &7 [[host, !bytes "127.0.0.1:23606"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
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
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "4e55de28a348b23ef17\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *6
      - *6
      - *6
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: true}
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
      - [{id: {actor: A, label: 73794450, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 1772313717, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &12 {generation: "4e55de2834c24aae90296549f9dd0bdc@4482952c", initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=fail-open"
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
      - &13 {slot: A, statement: &16 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 737acec08835c9668d2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "737acec08835c9668d24592732564a51", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &18 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *9
      - {slot: A, statement: &10 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default 4e55de2834c24aae902\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes "4e55de2834c24aae90296549f9dd0bdc@4482952c", [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &11 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 737acec08835c9668d2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "737acec08835c9668d24592732564a51", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=fail-open', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":91.544,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"a5aeb385da712d328245569ccfef3660\",\"retries\":0,\"wait_ms\":25.119,\"hold_ms\":66.341,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &28 [&92 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: "4e55de2834c24aae90296549f9dd0bdc@4482952c", initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &130 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 36]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &131
      - plan: &39 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *13
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 252e008f1f393060c57\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "252e008f1f393060c574ab00ac35a1b9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *9
        - *14
        - *9
        - *15
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 252e008f1f393060c57\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "252e008f1f393060c574ab00ac35a1b9", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 751042d9642a3772ac0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "751042d9642a3772ac0d8460b08ed08b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 751042d9642a3772ac0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "751042d9642a3772ac0d8460b08ed08b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &43
        - &59 [&46 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &87 [&47 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &88 [&48 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &89 [&49 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &90 [&50 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &116 [&51 {id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&52 {id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&53 {id: &31 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &54 [{id: &32 {actor: B, label: 2686738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &55 [{id: &33 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &56 [{id: &34 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &57 [{id: &35 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &58 [{id: &36 {actor: B, label: 873290370, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=fail-open
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":171.419,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"29ab9b11790617f0031b907518f44e36\",\"retries\":0,\"wait_ms\":70.156,\"hold_ms\":101.187,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=fail-open
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":57.885,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":34.099,\"hold_ms\":23.701,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &37 {A: &27 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *27}
        logs: {}
        state:
          clock: {start: 1798832800.404914, length: 0.2857999801635742}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *28
          expired_keys: []
          ports: &38 [17138, 19280, 19598, 20112, 33529, 33851, 35747, 37617, 38771, 39059, 39241, 39297, 40101, 41149, 42143, 42671, 42867, 43055, 45407, 45507, 45623, 46441]
          delay_queues: []
          has_unread_keys: false
      - plan: &66 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &67 {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 622cf7e88181e98181c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "622cf7e88181e98181c801926182758a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - &70 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 622cf7e88181e98181c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "622cf7e88181e98181c801926182758a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 78c2d75eb000f797f8f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "78c2d75eb000f797f8f63a3d6e174fa2", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 78c2d75eb000f797f8f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "78c2d75eb000f797f8f63a3d6e174fa2", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace:
        - &72 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&73 {id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&74 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&75 {id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&76 {id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&77 {id: &91 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&78 {id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&79 {id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &80 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &81 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &82 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &83 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &84 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=fail-open
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":56.735,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"dae5ea2705f3367d193b3704927d5109\",\"retries\":0,\"wait_ms\":12.157,\"hold_ms\":44.493,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=fail-open
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":56.791,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":19.086,\"hold_ms\":37.625,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *37
        logs: {}
        state:
          clock: {start: 1798832800.7177951, length: 0.15906119346618652}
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
      - &132
        Reference:
          plan: *39
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bf31b62aedda748d2be\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bf31b62aedda748d2be9de33a1180606', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *14
          - *9
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bf31b62aedda748d2be\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bf31b62aedda748d2be9de33a1180606', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default a420529907f45029c51\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'a420529907f45029c519f3f9132b627a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          - *41
          - *19
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default a420529907f45029c51\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'a420529907f45029c519f3f9132b627a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *42
          trace: *43
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":157.087,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"148fd6323b9c5b2d7d50c0f6fffde04e\",\"retries\":0,\"wait_ms\":59.912,\"hold_ms\":97.092,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":192.051,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":101.418,\"hold_ms\":90.556,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832802.0980928, length: 0.45299839973449707}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - &133
        Reference:
          plan: *39
          fault: null
          steps:
          - {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 5ebbd084ed8884ac434\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5ebbd084ed8884ac43453817a0f9e78d", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &44 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5ebbd084ed8884ac434\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5ebbd084ed8884ac43453817a0f9e78d", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5e7484e18dcfe2a72a3\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5e7484e18dcfe2a72a32084f2b817523", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &45 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5e7484e18dcfe2a72a3\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5e7484e18dcfe2a72a32084f2b817523", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 0}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
          trace:
          - [*46, 1]
          - &60 [*47, 2]
          - &61 [*48, 3]
          - &62 [*49, 4]
          - &63 [*50, 5]
          - &64 [*51, 6]
          - &65 [*52, 7]
          - [*53, 0]
          - *54
          - *55
          - *56
          - *57
          - *58
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":122.372,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"6c7146a8908c020e94bf346246dfce53\",\"retries\":0,\"wait_ms\":57.551,\"hold_ms\":64.727,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":368.064,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":264.04,\"hold_ms\":103.942,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832802.7579093, length: 0.41992783546447754}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - &134
        Reference:
          plan: *39
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 02ed928ffc478045a68\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "02ed928ffc478045a68ab75bdd715a0e", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *14
          - *9
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 02ed928ffc478045a68\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "02ed928ffc478045a68ab75bdd715a0e", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 6487bf3249c61b153f1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "6487bf3249c61b153f1b90a0f9f078e0", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          - *41
          - *19
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6487bf3249c61b153f1\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6487bf3249c61b153f1b90a0f9f078e0", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *42
          trace: *43
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":140.32,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"4bf1de1169e8304f973274c707de1860\",\"retries\":0,\"wait_ms\":54.492,\"hold_ms\":85.748,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":98.973,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":42.272,\"hold_ms\":56.624,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832803.4208403, length: 1.4095449447631836}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - &135
        Reference:
          plan: *39
          fault: null
          steps:
          - *13
          - *40
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 3e0dda016a7055f79b2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "3e0dda016a7055f79b2ef6f6163b06f7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *14
          - *9
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3e0dda016a7055f79b2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3e0dda016a7055f79b2ef6f6163b06f7", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0ee2aefec3a0202f2ee\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "0ee2aefec3a0202f2eee97c146d9e190", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          - *41
          - *19
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0ee2aefec3a0202f2ee\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0ee2aefec3a0202f2eee97c146d9e190", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
          trace:
          - *59
          - *60
          - *61
          - *62
          - *63
          - *64
          - *65
          - [*53, 1]
          - *54
          - *55
          - *56
          - *57
          - *58
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":183.521,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"b7c0bf68f53d940defa1f62fddff413a\",\"retries\":0,\"wait_ms\":75.834,\"hold_ms\":107.603,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":321.683,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":259.371,\"hold_ms\":62.232,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832805.00632, length: 0.3666110038757324}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *28
            expired_keys: []
            ports: *38
            delay_queues: []
            has_unread_keys: false
      - &136
        Reference:
          plan: *66
          fault: null
          steps:
          - *67
          - *68
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5c93f2da18b4c628629\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "5c93f2da18b4c628629a3522e795d37c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *69
          - *29
          - *70
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5c93f2da18b4c628629\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5c93f2da18b4c628629a3522e795d37c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ded3cdfac1caa9cf255\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ded3cdfac1caa9cf2552a3a6caf79836', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - *71
          - *30
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ded3cdfac1caa9cf255\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ded3cdfac1caa9cf2552a3a6caf79836', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
          trace:
          - *72
          - [*73, 2]
          - [*74, 3]
          - [*75, 4]
          - [*76, 5]
          - [*77, 6]
          - [*78, 7]
          - [*79, 1]
          - *80
          - *81
          - *82
          - *83
          - *84
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":134.94,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"5f7bdc1810ee77210d97d5ac14090f9a\",\"retries\":0,\"wait_ms\":41.761,\"hold_ms\":93.095,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=fail-open
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":233.654,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":179.614,\"hold_ms\":53.955,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *37
          logs: {}
          state:
            clock: {start: 1798832805.5344906, length: 0.2789428234100342}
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
            plan: &93 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default e21f30fbe075b07e681\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'e21f30fbe075b07e681cf33314f9eaf3', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 2704149040c42d3defb\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2704149040c42d3defbcfcd0d80bbc55", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - &85 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - &95 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4e55de2834c24aae902\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default e21f30fbe075b07e681\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'e21f30fbe075b07e681cf33314f9eaf3', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &86 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default 4e55de2834c24aae902\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes "4e55de2834c24aae90296549f9dd0bdc@4482952c", [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &96 {slot: A, statement: *86, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *59
            - *87
            - *88
            - *89
            - *90
            - &97 [&109 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &98 [&110 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &99 [&111 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &100 [&113 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &101 [&112 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &102 [&117 {id: {actor: B, label: 2135787052, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &103 [&114 {id: *91, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &104 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &105 [&115 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - &106 [&157 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":236.472,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"0ef01cbe571bb08458b5a3b1322c8bbc\",\"retries\":0,\"wait_ms\":37.895,\"hold_ms\":198.494,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":91.716,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"c4d4cfcab98251883c300d7bcee2e2d5\",\"retries\":0,\"wait_ms\":15.678,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832801.0187404, length: 0.3925907611846924}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &107 [*92, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: "4e55de2834c24aae90296549f9dd0bdc@4482952c", initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *93
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default dbb6691de973543f73c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'dbb6691de973543f73c0fed6a43d6ce2', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c65f6ff8fc435ef15f9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c65f6ff8fc435ef15f976fc845116201', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *85
            - *94
            - *85
            - *95
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default dbb6691de973543f73c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'dbb6691de973543f73c0fed6a43d6ce2', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *96
            events: &160 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace: &161
            - *59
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
            - *105
            - *106
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":446.555,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"5a66d27c82f2ce5bb3ea2a88e8f2a989\",\"retries\":0,\"wait_ms\":74.497,\"hold_ms\":371.972,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":126.625,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"6509e0d7368cebf6d5aa2fd09fd2b61d\",\"retries\":0,\"wait_ms\":34.91,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832805.9766724, length: 0.5739285945892334}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *107
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *24, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default fc203e69af2e2b7bc6b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fc203e69af2e2b7bc6bbbb7c014c096d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default eedfdc211ae0def61d7\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'eedfdc211ae0def61d706fc7d42304b9', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *85
            - *94
            - *85
            - *95
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default eedfdc211ae0def61d7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'eedfdc211ae0def61d706fc7d42304b9', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &108 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &118 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *108
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fc203e69af2e2b7bc6b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fc203e69af2e2b7bc6bbbb7c014c096d', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *59
            - [*109, 2]
            - [*110, 3]
            - [*111, 4]
            - [*112, 5]
            - &140 [*113, 6]
            - [*114, 7]
            - [&146 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&128 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &142 [&119 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &120 [&129 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &143 [*115, 12]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":608.612,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":503.355,\"hold_ms\":105.152,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":235.834,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"0290f34f0c6c1648aa3cde03babae618\",\"retries\":0,\"wait_ms\":89.073,\"hold_ms\":146.671,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832807.88379, length: 0.6429882049560547}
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
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 06fb5a273a75d015619\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "06fb5a273a75d015619c447c0c7c7744", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 06fb5a273a75d015619\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "06fb5a273a75d015619c447c0c7c7744", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 52c4ae3a1c3fca548e2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "52c4ae3a1c3fca548e268173d9e535fa", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *19
            - *41
            - *19
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *59
            - *87
            - *88
            - *89
            - *90
            - *116
            - &149 [*109, 7]
            - &150 [*110, 8]
            - [*111, 9]
            - &151 [*113, 10]
            - [*112, 11]
            - [*117, 12]
            - [*115, 6]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":260.037,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"b72d9ea5c742c6fd2f466147e5c201ac\",\"retries\":0,\"wait_ms\":35.264,\"hold_ms\":224.692,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":90.32,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":30.101,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832808.7012188, length: 0.27750539779663086}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default a82cabc1ca98a6f423e\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'a82cabc1ca98a6f423e0bcdc1c0f5ab2', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *118
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 899f3103f8b4edf8e67\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "899f3103f8b4edf8e67dced97653acca", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *85
            - *94
            - *85
            - *95
            - *108
            - *108
            - *118
            - *108
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default a82cabc1ca98a6f423e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'a82cabc1ca98a6f423e0bcdc1c0f5ab2', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 3}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *59
            - *87
            - *88
            - [*109, 4]
            - &122 [*110, 5]
            - &123 [*111, 6]
            - &124 [*113, 7]
            - &125 [*112, 8]
            - &126 [*117, 9]
            - &127 [*114, 10]
            - [*119, 3]
            - *120
            - [{id: {actor: A, label: 2135787052, occurrence: 3}, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: {actor: A, label: 1898416857, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: {actor: A, label: 2135787052, occurrence: 4}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - [*115, 15]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":428.23,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":54.178,\"hold_ms\":373.974,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":212.479,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"c07f18983b77725f40962a9a379929f7\",\"retries\":0,\"wait_ms\":90.028,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832809.2933774, length: 0.45997023582458496}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &138 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b689119f4833f6c4b5c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b689119f4833f6c4b5cecee22d54b0a3', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *108
            - *40
            - &152 {slot: B, statement: &121 {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 457b4b7b810aaf35adf\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "457b4b7b810aaf35adf4891eac40306c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *40
            - *85
            - *94
            - *85
            - *95
            - *118
            - *108
            - &153 {slot: A, statement: *121, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b689119f4833f6c4b5c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b689119f4833f6c4b5cecee22d54b0a3', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *59
            - *87
            - &139 [*109, 3]
            - [&154 {id: {actor: B, label: 3465950469, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *122
            - *123
            - *124
            - *125
            - *126
            - *127
            - &141 [*128, 2]
            - [*119, 11]
            - [*129, 12]
            - [&156 {id: {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - &155 [*115, 14]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":439.986,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":45.107,\"hold_ms\":394.799,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":273.557,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"3ed73d6391300278eec5890d68c83e4c\",\"retries\":0,\"wait_ms\":169.691,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832810.10097, length: 0.49210596084594727}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: &163 {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
    locks:
    - operations: *130
      baseline:
        serial: *131
        order_varies: false
        entries:
        - *132
        - *133
        - *134
        - *135
        - *136
        - Reference:
            plan: *39
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 7d82cc982c704225591\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "7d82cc982c7042255915adb661cdec81", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 7d82cc982c704225591\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "7d82cc982c7042255915adb661cdec81", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d4af31e65864721f122\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd4af31e65864721f122ebb1b36e8d196', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - *41
            - *19
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d4af31e65864721f122\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd4af31e65864721f122ebb1b36e8d196', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *42
            trace: *43
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":185.206,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"7cab0e64aa05548bf53605d50d6c34d2\",\"retries\":0,\"wait_ms\":47.984,\"hold_ms\":137.142,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":73.314,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":23.81,\"hold_ms\":49.42,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832816.5250652, length: 0.31199026107788086}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *28
              expired_keys: []
              ports: *38
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *39
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b85aa9c5f7047e6afa2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b85aa9c5f7047e6afa267e8a30e30a5f', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *14
            - *9
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b85aa9c5f7047e6afa2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b85aa9c5f7047e6afa267e8a30e30a5f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c58d52e46936463c6ff\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c58d52e46936463c6ff8bda510d94633', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - *41
            - *19
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c58d52e46936463c6ff\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c58d52e46936463c6ff8bda510d94633', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *42
            trace: *43
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":242.683,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"f6ddea64344dd60486ab53487dfc1996\",\"retries\":0,\"wait_ms\":79.177,\"hold_ms\":163.422,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=fail-open
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":131.111,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":39.045,\"hold_ms\":91.982,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *37
            logs: {}
            state:
              clock: {start: 1798832820.1899905, length: 0.42876696586608887}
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
          - trial: {plan: *39, conditions: &137 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 9316207829bb8001379\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9316207829bb80013794696fd6d9b779", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9316207829bb8001379\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9316207829bb80013794696fd6d9b779", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 97d59e9d51689483f87\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "97d59e9d51689483f87136f60e958b26", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *41
                - *19
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 97d59e9d51689483f87\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "97d59e9d51689483f87136f60e958b26", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *42
                trace: *43
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":545.416,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"3107cfb06beb24cc5527bbee7d605deb\",\"retries\":0,\"wait_ms\":225.068,\"hold_ms\":320.222,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":324.282,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":141.489,\"hold_ms\":182.711,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832811.9298565, length: 0.9785609245300293}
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
                  conditions: *137
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4981}]], [[{Expiring: 9978}], [{Expiring: 9936}]], [[{Expiring: 9915}], [{Expiring: 9888}]], [[{Expiring: 9880}], [{Expiring: 9855}]], [[{Expiring: 9828}], [{Expiring: 9796}]], [[{Expiring: 9756}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4972}]], [[{Expiring: 9975}], [{Expiring: 9961}]], [[{Expiring: 9944}], [{Expiring: 9918}]], [[{Expiring: 9910}], [{Expiring: 9884}]], [[{Expiring: 9857}], [Absent]]]
            has_references: false
          - trial: {plan: *138, conditions: *137, is_replay: false}
            run:
              Ok:
                plan: *138
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default fbfc15e053b0928f380\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fbfc15e053b0928f380226557ee50f17', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *108
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 898164ea7658d342684\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "898164ea7658d3426849fe5744be3bc1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *85
                - *94
                - *85
                - *95
                - *118
                - *108
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fbfc15e053b0928f380\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fbfc15e053b0928f380226557ee50f17', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *59
                - *87
                - *139
                - &144 [*110, 4]
                - &145 [*111, 5]
                - *140
                - [*112, 7]
                - [*117, 8]
                - [*114, 9]
                - *141
                - *142
                - *120
                - *143
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":641.064,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":178.261,\"hold_ms\":462.723,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":299.961,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"a1b5c7d162016613a522d92c5ebfc718\",\"retries\":0,\"wait_ms\":106.875,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832813.1297846, length: 0.667128324508667}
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
                  conditions: *137
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4989}]], [[{Expiring: 9969}], [{Expiring: 9952}]], [[{Expiring: 9915}], [{Expiring: 9880}]], [[{Expiring: 9867}], [{Expiring: 9832}]], [[{Expiring: 9796}], [{Expiring: 9784}]], [[{Expiring: 9776}], [{Expiring: 9764}]], [[{Expiring: 9736}], [{Expiring: 9732}]], [[{Expiring: 9714}], [{Expiring: 9693}]], [[{Expiring: 9668}], [{Expiring: 9644}]], [[{Expiring: 9636}], [{Expiring: 9612}]], [[{Expiring: 9608}], [{Expiring: 9591}]], [[{Expiring: 9576}], [Absent]]]
            has_references: false
          - trial: {plan: *138, conditions: &147 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *138
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 15e49418420083307bb\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "15e49418420083307bb0e6d7bbbc157b", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *108
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default fe90c61c2222a83d5d2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fe90c61c2222a83d5d208b0754a9800c', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *85
                - *94
                - *85
                - *95
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fe90c61c2222a83d5d2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fe90c61c2222a83d5d208b0754a9800c', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *108
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 15e49418420083307bb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "15e49418420083307bb0e6d7bbbc157b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *59
                - *87
                - *139
                - *144
                - *145
                - [*112, 6]
                - *124
                - [*114, 8]
                - [*146, 9]
                - *141
                - *142
                - *120
                - *143
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":556.505,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":36.47,\"hold_ms\":519.948,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":352.719,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"5713f459671d3495f4eb0343cdd16a43\",\"retries\":0,\"wait_ms\":143.741,\"hold_ms\":208.889,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832813.8673456, length: 0.6706066131591797}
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
                  conditions: *147
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4982}]], [[{Expiring: 9985}], [{Expiring: 9980}]], [[{Expiring: 9958}], [{Expiring: 9953}]], [[{Expiring: 9950}], [{Expiring: 9931}]], [[{Expiring: 9910}], [{Expiring: 9892}]], [[{Expiring: 9844}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &148 {order: [A, B], pauses: [*26, *33], swaps_workers: false}, conditions: *147, is_replay: false}
            run:
              Ok:
                plan: *148
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ab8d5ee9034b1873a04\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ab8d5ee9034b1873a042fd2cbde1a9b6', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ab8d5ee9034b1873a04\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ab8d5ee9034b1873a042fd2cbde1a9b6', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d770a1f37ef48f2aae2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd770a1f37ef48f2aae210a8579690752', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *41
                - *19
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d770a1f37ef48f2aae2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd770a1f37ef48f2aae210a8579690752', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *59
                - *87
                - *88
                - *89
                - *90
                - *116
                - *149
                - *150
                - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [{id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 12]
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":393.576,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"579848803d54b104c361d07a49769a40\",\"retries\":0,\"wait_ms\":64.062,\"hold_ms\":329.431,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":278.836,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":null,\"retries\":0,\"wait_ms\":105.409,\"hold_ms\":173.344,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832814.707264, length: 0.5385706424713135}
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
                  conditions: *147
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9983}], [{Expiring: 9971}]], [[{Expiring: 9952}], [{Expiring: 9935}]], [[{Expiring: 9934}], [{Expiring: 9928}]], [[{Expiring: 9912}], [{Expiring: 9880}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4990}]], [[{Expiring: 9990}], [{Expiring: 9962}]], [[{Expiring: 9914}], [{Expiring: 9905}]], [[{Expiring: 9882}], [{Expiring: 9874}]], [[{Expiring: 9859}], [{Expiring: 9859}]], [[{Expiring: 9830}], [Absent]]]
            has_references: false
          - trial: {plan: *93, conditions: *147, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 074da15729d6086decb\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "074da15729d6086decbf2ad7ff41aa26", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 70248be84ad0cb429de\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "70248be84ad0cb429de6b947e8b3adc3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *85
                - *94
                - *85
                - *95
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 70248be84ad0cb429de\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "70248be84ad0cb429de6b947e8b3adc3", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 074da15729d6086decb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "074da15729d6086decbf2ad7ff41aa26", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *96
                events: &158 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Ended: A}]
                trace: &159
                - *59
                - *87
                - *88
                - *89
                - *90
                - *97
                - *98
                - *99
                - [*112, 9]
                - *151
                - [*114, 11]
                - [*146, 12]
                - *104
                - *105
                - *106
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":647.775,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"12f136b74038f30395506d72db01029a\",\"retries\":0,\"wait_ms\":161.654,\"hold_ms\":486.015,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":218.904,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"5ebbb7c97c18491d459ea1a16d86982f\",\"retries\":0,\"wait_ms\":87.324,\"hold_ms\":131.494,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832815.551824, length: 0.7573003768920898}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *107
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *147
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4969}]], [[{Expiring: 9965}], [{Expiring: 9955}]], [[{Expiring: 9953}], [{Expiring: 9936}]], [[{Expiring: 9919}], [{Expiring: 9887}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4995}]], [[{Expiring: 9973}], [{Expiring: 9964}]], [[{Expiring: 9959}], [{Expiring: 9953}]], [[{Expiring: 9942}], [{Expiring: 9917}]], [[{Expiring: 9897}], [{Expiring: 9892}]], [[{Expiring: 9876}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *93, conditions: *137, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 4b86973c21aeb5ed1a2\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4b86973c21aeb5ed1a213672e4e300f4", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 99b227a184744996de9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "99b227a184744996de9d580cdcc9ad98", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *85
                - *94
                - *85
                - *152
                - *95
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 4b86973c21aeb5ed1a2\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "4b86973c21aeb5ed1a213672e4e300f4", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *153
                - *96
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 5}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *59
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
                - [*154, 12]
                - [*114, 13]
                - *104
                - *155
                - [*156, 15]
                - [*157, 16]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1019.272,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"25386c5dd9252f96baf0d761828d256f\",\"retries\":0,\"wait_ms\":132.549,\"hold_ms\":886.585,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":490.33,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"164e01a5569ca7adbbe3144ad2cd93d8\",\"retries\":0,\"wait_ms\":159.451,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832817.0697017, length: 1.1505508422851562}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *107
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *137
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4979}]]
                  - [[{Expiring: 9957}], [{Expiring: 9936}]]
                  - [[{Expiring: 9884}], [{Expiring: 9879}]]
                  - [[{Expiring: 9841}], [{Expiring: 9840}]]
                  - [[{Expiring: 9672}], [{Expiring: 9634}]]
                  - [[{Expiring: 9611}], [{Expiring: 9571}]]
                  - [[{Expiring: 9552}], [{Expiring: 9521}]]
                  - [[{Expiring: 9493}], [{Expiring: 9449}]]
                  - [[{Expiring: 9433}], [{Expiring: 9396}]]
                  - [[{Expiring: 9369}], [{Expiring: 9355}]]
                  - [[{Expiring: 9337}], [{Expiring: 9293}]]
                  - [[{Expiring: 9276}], [{Expiring: 9237}]]
                  - [[{Expiring: 9203}], [{Expiring: 9161}]]
                  - [[{Expiring: 9141}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *93, conditions: *147, is_replay: true}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 29b272b682971cfe240\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "29b272b682971cfe24008d0e9632bdc4", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default fb024ff7373bd34c0cb\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fb024ff7373bd34c0cb38da793d22524', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *85
                - *94
                - *85
                - *95
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fb024ff7373bd34c0cb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fb024ff7373bd34c0cb38da793d22524', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 29b272b682971cfe240\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "29b272b682971cfe24008d0e9632bdc4", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *96
                events: *158
                trace: *159
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":312.954,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"03b0b78fc37b89e9f42c39d71ab5a287\",\"retries\":0,\"wait_ms\":34.496,\"hold_ms\":278.377,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":130.453,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"05f536809cf90a22678d0e0c4ec612c9\",\"retries\":0,\"wait_ms\":60.278,\"hold_ms\":70.086,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832818.5313637, length: 0.3876230716705322}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *107
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *147
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9991}], [{Expiring: 9988}]], [[{Expiring: 9978}], [{Expiring: 9977}]], [[{Expiring: 9971}], [{Expiring: 9969}]], [[Absent], [Absent]], [[Absent], [{Expiring: 4993}]], [[{Expiring: 9984}], [{Expiring: 9980}]], [[{Expiring: 9972}], [{Expiring: 9967}]], [[{Expiring: 9963}], [{Expiring: 9958}]], [[{Expiring: 9940}], [{Expiring: 9929}]], [[{Expiring: 9923}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *93, conditions: &162 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *13
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 663a3b1c24f28571433\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "663a3b1c24f285714331b94c633c9e61", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *14
                - *9
                - *15
                - *40
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 92fd02f1a596eafb6d4\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "92fd02f1a596eafb6d49e3d6761d4cb1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *40
                - *85
                - *94
                - *85
                - *95
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 663a3b1c24f28571433\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "663a3b1c24f285714331b94c633c9e61", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *96
                events: *160
                trace: *161
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24318,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":354.84,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"c72fe47f948baf6196f1e56279bc78c7\",\"retries\":0,\"wait_ms\":42.113,\"hold_ms\":312.651,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=fail-open
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24415,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":187.5,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"fail-open\",\"order_id\":\"56ddc1986bca72a1bea806470c7ce8c2\",\"retries\":0,\"wait_ms\":81.789,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false,\"degraded\":\"the lock was busy\"}\n"
                endings: *37
                logs: {}
                state:
                  clock: {start: 1798832819.5527685, length: 0.4365532398223877}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *107
                  expired_keys: []
                  ports: *38
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *162
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4993}]]
                  - [[{Expiring: 9988}], [{Expiring: 9988}]]
                  - [[{Expiring: 9985}], [{Expiring: 9973}]]
                  - [[{Expiring: 9969}], [{Expiring: 9967}]]
                  - [[{Expiring: 9912}], [{Expiring: 9911}]]
                  - [[{Expiring: 15973}], [{Expiring: 15964}]]
                  - [[{Expiring: 15959}], [{Expiring: 15953}]]
                  - [[{Expiring: 15925}], [{Expiring: 15925}]]
                  - [[{Expiring: 15921}], [{Expiring: 15913}]]
                  - [[{Expiring: 15908}], [{Expiring: 15882}]]
                  - [[{Expiring: 15864}], [{Expiring: 15862}]]
                  - [[{Expiring: 15820}], [{Expiring: 15811}]]
                  - [[{Expiring: 15788}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
        sources: {"0": *163, "4": *163}
        failure: null
  unchecked: []
  independent: []
  aborted: null
