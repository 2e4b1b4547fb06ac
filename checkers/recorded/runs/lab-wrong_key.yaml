Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &8 [[host, !bytes "127.0.0.1:19167"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &9 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; GET lock:; SET lock: lock:; SETNX lock: lock:; PSETEX lock: lock: lock:; INCR lock:; INCRBY lock: lock:; DECRBY lock: lock:; DEL lock:; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:'], keys: [[GET, !bytes 'lock:'], [SET, !bytes 'lock:'], [SETNX, !bytes 'lock:'], [PSETEX, !bytes 'lock:'], [INCR, !bytes 'lock:'], [INCRBY, !bytes 'lock:'], [DECRBY, !bytes 'lock:'], [DEL, !bytes 'lock:'], [EXISTS, !bytes 'lock:'], [PEXPIRE, !bytes 'lock:'], [PTTL, !bytes 'lock:'], [HGET, !bytes 'lock:'], [HMGET, !bytes 'lock:'], [HSET, !bytes 'lock:'], [HINCRBY, !bytes 'lock:'], [ZADD, !bytes 'lock:'], [ZCARD, !bytes 'lock:'], [ZRANGE, !bytes 'lock:'], [ZREM, !bytes 'lock:'], [ZSCORE, !bytes 'lock:'], [RPUSH, !bytes 'lock:'], [LPOP, !bytes 'lock:'], [LREM, !bytes 'lock:'], [LINDEX, !bytes 'lock:'], [LLEN, !bytes 'lock:'], [LRANGE, !bytes 'lock:'], [LTRIM, !bytes 'lock:'], [UNWATCH, []], [TIME, []], [EVALSHA, []], [SCRIPT, !bytes 'LOAD'], [PUBLISH, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [GET, SET, SETNX, PSETEX, INCR, INCRBY, DECRBY, DEL]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QUEUED}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &1 {Redis: {name: WATCH, text: 'WATCH lock:', arguments: [!bytes 'lock:'], keys: [[WATCH, !bytes 'lock:']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; BLPOP lock: lock:; GET; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:'], keys: [[BLPOP, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [BLPOP, GET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Error: {message: EXECABORT Transaction discarded because of previous errors., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; PUBSUB NUMSUB lock:; GET; EXEC', arguments: [!bytes 'NUMSUB', !bytes 'lock:'], keys: [[PUBSUB, !bytes 'NUMSUB'], [GET, []]], script_hash: null, parts: [PUBSUB, GET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "e90a6dc16df63f53e3b\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &6 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
      - [{id: {actor: A, label: 40145858, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
      - [{id: {actor: A, label: 1772313717, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 16]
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &14 {generation: e90a6dc11e706ce9a3785cbdd352d58a@b7d29a09, initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=wrong-key"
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
      - &10 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *10
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@110 cf2e2e7c83905ed0631\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@110', !bytes 'cf2e2e7c83905ed063149be6c774328d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@110']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &19 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &20 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      - {slot: A, statement: &12 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default e90a6dc11e706ce9a37\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'e90a6dc11e706ce9a3785cbdd352d58a@b7d29a09', [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &13 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@110 cf2e2e7c83905ed0631\u2026 released:buyer@110", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@110', !bytes 'cf2e2e7c83905ed063149be6c774328d', !bytes 'released:buyer@110'], keys: [[EVALSHA, !bytes 'lock:buyer@110']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &22 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &23 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &24 {actor: A, label: 3897943460, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &25 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &26 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &27 {actor: A, label: 2135787052, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &28 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &29 {actor: A, label: 1005762348, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 1005762348, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=wrong-key', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":92.673,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"277e7968b38f8b5de21cc17fbbe9ec13\",\"retries\":0,\"wait_ms\":22.422,\"hold_ms\":64.712,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &31 [&104 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *14, new: {generation: e90a6dc11e706ce9a3785cbdd352d58a@b7d29a09, initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [7, 0], missed: [0, 0], pending: [0, 48]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &45 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *10
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@111 8009edf94b11dc2b713\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@111', !bytes "8009edf94b11dc2b713b6617d016913c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@111']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - *15
        - *11
        - *16
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@111 8009edf94b11dc2b713\u2026 released:buyer@111", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@111', !bytes "8009edf94b11dc2b713b6617d016913c", !bytes 'released:buyer@111'], keys: [[EVALSHA, !bytes 'lock:buyer@111']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@95 879dcb56ffa69b477d6\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@95', !bytes "879dcb56ffa69b477d60bfc93cfdc7b3", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@95']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@95 879dcb56ffa69b477d6\u2026 released:buyer@95", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@95', !bytes "879dcb56ffa69b477d60bfc93cfdc7b3", !bytes 'released:buyer@95'], keys: [[EVALSHA, !bytes 'lock:buyer@95']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
        trace: &48
        - &49 [&68 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &98 [&50 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &99 [&51 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &100 [&52 {id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &101 [&53 {id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &102 [&54 {id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &131 [&55 {id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&56 {id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&57 {id: &36 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &58 [{id: &37 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &59 [{id: &38 {actor: B, label: 3897943460, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &60 [{id: &39 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &61 [{id: &40 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &62 [{id: &41 {actor: B, label: 2135787052, occurrence: 3}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - &63 [{id: &42 {actor: B, label: 1005762348, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=wrong-key
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":303.389,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"403ad785716741e5ac370d74d7ec504d\",\"retries\":0,\"wait_ms\":66.973,\"hold_ms\":176.03,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=wrong-key
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":130.97,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":49.878,\"hold_ms\":65.247,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &43 {A: &30 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *30}
        logs: {}
        state:
          clock: {start: 1798832800.1958916, length: 0.48912525177001953}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *31
          expired_keys: []
          ports: &44 [13095, 13865, 20290, 28394, 33645, 34213, 36165, 36831, 37261, 38007, 38741, 40733, 41707, 41845, 42177, 42413, 42793, 42811, 43783, 44171, 44645, 45263]
          delay_queues: []
          has_unread_keys: false
      - plan: &76 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@96 ac223350a2e0d6c2580\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@96', !bytes 'ac223350a2e0d6c2580e188662075f8a', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@96']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@96 ac223350a2e0d6c2580\u2026 released:buyer@96", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@96', !bytes 'ac223350a2e0d6c2580e188662075f8a', !bytes 'released:buyer@96'], keys: [[EVALSHA, !bytes 'lock:buyer@96']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@112 607a1e5bccabaae42b8\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@112', !bytes "607a1e5bccabaae42b8938c0ff46636a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@112']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@112 607a1e5bccabaae42b8\u2026 released:buyer@112", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@112', !bytes "607a1e5bccabaae42b8938c0ff46636a", !bytes 'released:buyer@112'], keys: [[EVALSHA, !bytes 'lock:buyer@112']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
        trace:
        - [&81 {id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&82 {id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&83 {id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&84 {id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&85 {id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&86 {id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&87 {id: &103 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&88 {id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&89 {id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &90 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &91 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &92 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &93 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &94 [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - &95 [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=wrong-key
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":174.271,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"f87d776f78448017312eb25e24355e88\",\"retries\":0,\"wait_ms\":35.316,\"hold_ms\":127.541,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=wrong-key
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":92.47,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":28.596,\"hold_ms\":54.47,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *43
        logs: {}
        state:
          clock: {start: 1798832800.8166213, length: 0.3444042205810547}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *31
          expired_keys: []
          ports: *44
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *45
          fault: null
          steps:
          - *10
          - *10
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@114 7c3067bd09f2da2ff35\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@114', !bytes "7c3067bd09f2da2ff3539f945417cb14", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@114']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *11
          - *15
          - *11
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@114 7c3067bd09f2da2ff35\u2026 released:buyer@114", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@114', !bytes "7c3067bd09f2da2ff3539f945417cb14", !bytes 'released:buyer@114'], keys: [[EVALSHA, !bytes 'lock:buyer@114']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - *18
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@98 72ad53a2ef70a039432\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@98', !bytes "72ad53a2ef70a039432d6bdce2bbf64a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@98']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *46
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@98 72ad53a2ef70a039432\u2026 released:buyer@98", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@98', !bytes "72ad53a2ef70a039432d6bdce2bbf64a", !bytes 'released:buyer@98'], keys: [[EVALSHA, !bytes 'lock:buyer@98']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *47
          trace: *48
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":228.664,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"d04a6d3d3003d39017a3bfc2a1450e6c\",\"retries\":0,\"wait_ms\":72.969,\"hold_ms\":101.205,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":174.133,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":42.96,\"hold_ms\":102.144,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *43
          logs: {}
          state:
            clock: {start: 1798832802.6494431, length: 0.4877033233642578}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *44
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *10
          - *18
          - *10
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@115 ad80ad7f53e97e1699c\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@115', !bytes 'ad80ad7f53e97e1699ca328119d6ae6e', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@115']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *11
          - *15
          - *11
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@115 ad80ad7f53e97e1699c\u2026 released:buyer@115", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@115', !bytes 'ad80ad7f53e97e1699ca328119d6ae6e', !bytes 'released:buyer@115'], keys: [[EVALSHA, !bytes 'lock:buyer@115']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@99 53641758e7b9160ec04\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@99', !bytes "53641758e7b9160ec04100fca35f7300", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@99']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *46
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@99 53641758e7b9160ec04\u2026 released:buyer@99", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@99', !bytes "53641758e7b9160ec04100fca35f7300", !bytes 'released:buyer@99'], keys: [[EVALSHA, !bytes 'lock:buyer@99']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
          trace:
          - *49
          - &69 [*50, 2]
          - &70 [*51, 3]
          - &71 [*52, 4]
          - &72 [*53, 5]
          - &73 [*54, 6]
          - &74 [*55, 7]
          - &75 [*56, 8]
          - [*57, 1]
          - *58
          - *59
          - *60
          - *61
          - *62
          - *63
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":135.492,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"b43df6abfd5c83bc9f0e2709cc382926\",\"retries\":0,\"wait_ms\":34.095,\"hold_ms\":77.576,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":235.272,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":25.703,\"hold_ms\":42.711,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *43
          logs: {}
          state:
            clock: {start: 1798832803.4245625, length: 0.26999521255493164}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *44
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *10
          - *10
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@116 d59f7a8ea30dfea92d3\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@116', !bytes 'd59f7a8ea30dfea92d3df46fa91ca64d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@116']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *11
          - *15
          - *11
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@116 d59f7a8ea30dfea92d3\u2026 released:buyer@116", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@116', !bytes 'd59f7a8ea30dfea92d3df46fa91ca64d', !bytes 'released:buyer@116'], keys: [[EVALSHA, !bytes 'lock:buyer@116']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          - *18
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@100 9b134310f751c9eef28\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@100', !bytes "9b134310f751c9eef28141df9e1ae113", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@100']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *46
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@100 9b134310f751c9eef28\u2026 released:buyer@100", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@100', !bytes "9b134310f751c9eef28141df9e1ae113", !bytes 'released:buyer@100'], keys: [[EVALSHA, !bytes 'lock:buyer@100']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *47
          trace: *48
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":103.886,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"0d116951c934eb6164e0898c361ca55d\",\"retries\":0,\"wait_ms\":20.165,\"hold_ms\":65.336,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":276.72,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":70.205,\"hold_ms\":158.976,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *43
          logs: {}
          state:
            clock: {start: 1798832803.8005304, length: 1.521791696548462}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *44
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - &66 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@117 394bc7bc7e8c92050ea\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@117', !bytes "394bc7bc7e8c92050ea4384dbe0e76ce", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@117']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &65 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@117 394bc7bc7e8c92050ea\u2026 released:buyer@117", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@117', !bytes "394bc7bc7e8c92050ea4384dbe0e76ce", !bytes 'released:buyer@117'], keys: [[EVALSHA, !bytes 'lock:buyer@117']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *66
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@101 0a04eda1861966b5327\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@101', !bytes "0a04eda1861966b53271473bc9f81bdc", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@101']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &67 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@101 0a04eda1861966b5327\u2026 released:buyer@101", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@101', !bytes "0a04eda1861966b53271473bc9f81bdc", !bytes 'released:buyer@101'], keys: [[EVALSHA, !bytes 'lock:buyer@101']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
          trace:
          - [*68, 1]
          - *69
          - *70
          - *71
          - *72
          - *73
          - *74
          - *75
          - [*57, 0]
          - *58
          - *59
          - *60
          - *61
          - *62
          - *63
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":152.733,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"0c12030d7fca4e77b02426d73ae850d9\",\"retries\":0,\"wait_ms\":30.495,\"hold_ms\":100.122,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":418.228,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":49.353,\"hold_ms\":135.995,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *43
          logs: {}
          state:
            clock: {start: 1798832805.596872, length: 0.46309328079223633}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *44
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *76
          fault: null
          steps:
          - &79 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &77 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *77
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@102 0ad92e2b9c8a7ea10e6\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@102', !bytes "0ad92e2b9c8a7ea10e6c650257ec66a8", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@102']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &78 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *78
          - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@102 0ad92e2b9c8a7ea10e6\u2026 released:buyer@102", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@102', !bytes "0ad92e2b9c8a7ea10e6c650257ec66a8", !bytes 'released:buyer@102'], keys: [[EVALSHA, !bytes 'lock:buyer@102']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *79
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@118 d67194b6282d1b18ecf\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@118', !bytes 'd67194b6282d1b18ecf96bb5a92c7b0d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@118']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &80 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *80
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@118 d67194b6282d1b18ecf\u2026 released:buyer@118", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@118', !bytes 'd67194b6282d1b18ecf96bb5a92c7b0d', !bytes 'released:buyer@118'], keys: [[EVALSHA, !bytes 'lock:buyer@118']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
          trace:
          - [*81, 1]
          - [*82, 2]
          - [*83, 3]
          - [*84, 4]
          - [*85, 5]
          - [*86, 6]
          - [*87, 7]
          - [*88, 8]
          - [*89, 0]
          - *90
          - *91
          - *92
          - *93
          - *94
          - *95
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":195.474,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"814bcf2e75410c80c6c4bda26a0a983d\",\"retries\":0,\"wait_ms\":50.107,\"hold_ms\":129.703,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=wrong-key
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":307.33,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":28.423,\"hold_ms\":50.402,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *43
          logs: {}
          state:
            clock: {start: 1798832806.2930028, length: 0.35204410552978516}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *44
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &105 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@113 fa5b3d8a8abe804d73a\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@113', !bytes 'fa5b3d8a8abe804d73ad1cb70621aa8d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@113']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *11
            - *15
            - *11
            - *16
            - *18
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@97 057ed36ad6db3a3d754\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@97', !bytes "057ed36ad6db3a3d754090bf7f5f7c75", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@97']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &96 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &106 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *96
            - &107 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e90a6dc11e706ce9a37\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@97 057ed36ad6db3a3d754\u2026 released:buyer@97", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@97', !bytes "057ed36ad6db3a3d754090bf7f5f7c75", !bytes 'released:buyer@97'], keys: [[EVALSHA, !bytes 'lock:buyer@97']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@113 fa5b3d8a8abe804d73a\u2026 released:buyer@113", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@113', !bytes 'fa5b3d8a8abe804d73ad1cb70621aa8d', !bytes 'released:buyer@113'], keys: [[EVALSHA, !bytes 'lock:buyer@113']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &97 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default e90a6dc11e706ce9a37\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes 'e90a6dc11e706ce9a3785cbdd352d58a@b7d29a09', [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &108 {slot: A, statement: *97, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 6}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
            trace:
            - *49
            - *98
            - *99
            - *100
            - *101
            - *102
            - &109 [&122 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &110 [&123 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &111 [&124 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &112 [&125 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &113 [&126 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &114 [&127 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &115 [&128 {id: *103, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - &116 [&129 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - &117 [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &118 [&130 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            - &119 [{id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 16]
            - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 17]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":366.124,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"3118e04df27069c77cab5dbbfbed6390\",\"retries\":0,\"wait_ms\":43.417,\"hold_ms\":276.95,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":111.788,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"fda87bdf909891da8a8b484f50284112\",\"retries\":0,\"wait_ms\":43.452,\"hold_ms\":63.15,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *43
            logs: {}
            state:
              clock: {start: 1798832801.5340977, length: 0.5589840412139893}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &120 [*104, {key: [0, !bytes 'ledger:default'], old: *14, new: {generation: e90a6dc11e706ce9a3785cbdd352d58a@b7d29a09, initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
              expired_keys: []
              ports: *44
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *105
            fault: null
            steps:
            - *10
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@119 bf990e096eed9dd0f40\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@119', !bytes 'bf990e096eed9dd0f400b89ee7b1b30d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@119']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *11
            - *15
            - *11
            - *16
            - *18
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@103 48ecd29c87b4c4bff69\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@103', !bytes "48ecd29c87b4c4bff691b9f41b8c95fb", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@103']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *96
            - *106
            - *96
            - *107
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@103 48ecd29c87b4c4bff69\u2026 released:buyer@103", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@103', !bytes "48ecd29c87b4c4bff691b9f41b8c95fb", !bytes 'released:buyer@103'], keys: [[EVALSHA, !bytes 'lock:buyer@103']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@119 bf990e096eed9dd0f40\u2026 released:buyer@119", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@119', !bytes 'bf990e096eed9dd0f400b89ee7b1b30d', !bytes 'released:buyer@119'], keys: [[EVALSHA, !bytes 'lock:buyer@119']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *108
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 6}, {Answered: 15}, {Answered: 16}, {Ended: A}]
            trace:
            - *49
            - *98
            - *99
            - *100
            - *101
            - *102
            - *109
            - *110
            - *111
            - *112
            - *113
            - *114
            - *115
            - *116
            - *117
            - *118
            - *119
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":470.173,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"c5ed7d27e32dd72214de05ce2c4155b1\",\"retries\":0,\"wait_ms\":55.633,\"hold_ms\":387.003,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":215.344,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"ecd5f885dc59d455ecd74be466ae159c\",\"retries\":0,\"wait_ms\":47.674,\"hold_ms\":107.879,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *43
            logs: {}
            state:
              clock: {start: 1798832806.836754, length: 0.5100500583648682}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *120
              expired_keys: []
              ports: *44
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *27, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@121 2f25e8ae624126be87b\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@121', !bytes "2f25e8ae624126be87bc16a8965a07d7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@121']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *18
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@105 8ece43184b8c46db080\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@105', !bytes "8ece43184b8c46db080772cb5e16eb76", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@105']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *96
            - *106
            - *96
            - *107
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@105 8ece43184b8c46db080\u2026 released:buyer@105", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@105', !bytes "8ece43184b8c46db080772cb5e16eb76", !bytes 'released:buyer@105'], keys: [[EVALSHA, !bytes 'lock:buyer@105']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &121 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *121
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@121 2f25e8ae624126be87b\u2026 released:buyer@121", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@121', !bytes "2f25e8ae624126be87bc16a8965a07d7", !bytes 'released:buyer@121'], keys: [[EVALSHA, !bytes 'lock:buyer@121']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *49
            - *98
            - [*122, 3]
            - [*123, 4]
            - [*124, 5]
            - [*125, 6]
            - [*126, 7]
            - [*127, 8]
            - [*128, 9]
            - [*129, 10]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [*130, 14]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":325.892,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":255.769,\"hold_ms\":53.165,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":197.928,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"cb30afa7db2cac58dd2e569b35067fe8\",\"retries\":0,\"wait_ms\":68.638,\"hold_ms\":103.251,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *43
            logs: {}
            state:
              clock: {start: 1798832808.2022355, length: 0.33980774879455566}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *44
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:buyer@122 5f592959ad850d3a709\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@122', !bytes "5f592959ad850d3a709db0e9a96a67b9", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@122']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *11
            - *15
            - *11
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@122 5f592959ad850d3a709\u2026 released:buyer@122", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@122', !bytes "5f592959ad850d3a709db0e9a96a67b9", !bytes 'released:buyer@122'], keys: [[EVALSHA, !bytes 'lock:buyer@122']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *18
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:buyer@106 9de77cad53f3b82cfe2\u2026 NX PX 5000", arguments: [!bytes 'lock:buyer@106', !bytes "9de77cad53f3b82cfe2a8b5790f02ad7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:buyer@106']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - *46
            - *21
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:buyer@106 9de77cad53f3b82cfe2\u2026 released:buyer@106", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:buyer@106', !bytes "9de77cad53f3b82cfe2a8b5790f02ad7", !bytes 'released:buyer@106'], keys: [[EVALSHA, !bytes 'lock:buyer@106']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *49
            - *98
            - *99
            - *100
            - *101
            - *102
            - *131
            - [*122, 8]
            - [*123, 9]
            - [*124, 10]
            - [*125, 11]
            - [*126, 12]
            - [*127, 13]
            - *116
            - [*130, 7]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24334,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":250.847,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":\"bf18b92f10e315549e252768b8deaf0c\",\"retries\":0,\"wait_ms\":40.108,\"hold_ms\":189.035,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=wrong-key
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24408,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":95.684,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"wrong-key\",\"order_id\":null,\"retries\":0,\"wait_ms\":37.628,\"hold_ms\":43.687,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *43
            logs: {}
            state:
              clock: {start: 1798832808.6490452, length: 0.2754347324371338}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *44
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
