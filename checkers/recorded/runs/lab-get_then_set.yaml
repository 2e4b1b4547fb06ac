Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &7 [[host, !bytes "127.0.0.1:16165"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &8 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; GET lock:; SET lock: lock:; SETNX lock: lock:; PSETEX lock: lock: lock:; INCR lock:; INCRBY lock: lock:; DECRBY lock: lock:; DEL lock:; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:', !bytes 'lock:'], keys: [[GET, !bytes 'lock:'], [SET, !bytes 'lock:'], [SETNX, !bytes 'lock:'], [PSETEX, !bytes 'lock:'], [INCR, !bytes 'lock:'], [INCRBY, !bytes 'lock:'], [DECRBY, !bytes 'lock:'], [DEL, !bytes 'lock:'], [EXISTS, !bytes 'lock:'], [PEXPIRE, !bytes 'lock:'], [PTTL, !bytes 'lock:'], [HGET, !bytes 'lock:'], [HMGET, !bytes 'lock:'], [HSET, !bytes 'lock:'], [HINCRBY, !bytes 'lock:'], [ZADD, !bytes 'lock:'], [ZCARD, !bytes 'lock:'], [ZRANGE, !bytes 'lock:'], [ZREM, !bytes 'lock:'], [ZSCORE, !bytes 'lock:'], [RPUSH, !bytes 'lock:'], [LPOP, !bytes 'lock:'], [LREM, !bytes 'lock:'], [LINDEX, !bytes 'lock:'], [LLEN, !bytes 'lock:'], [LRANGE, !bytes 'lock:'], [LTRIM, !bytes 'lock:'], [UNWATCH, []], [TIME, []], [EVALSHA, []], [SCRIPT, !bytes 'LOAD'], [PUBLISH, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [GET, SET, SETNX, PSETEX, INCR, INCRBY, DECRBY, DEL]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QUEUED}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &1 {Redis: {name: WATCH, text: 'WATCH lock:', arguments: [!bytes 'lock:'], keys: [[WATCH, !bytes 'lock:']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; BLPOP lock: lock:; GET; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:'], keys: [[BLPOP, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [BLPOP, GET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Error: {message: EXECABORT Transaction discarded because of previous errors., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; PUBSUB NUMSUB lock:; GET; EXEC', arguments: [!bytes 'NUMSUB', !bytes 'lock:'], keys: [[PUBSUB, !bytes 'NUMSUB'], [GET, []]], script_hash: null, parts: [PUBSUB, GET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "d6cd756d1f24d75deb2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *6
      - *6
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *6
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: {actor: A, label: 301634382, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: {actor: A, label: 1664054730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: {actor: A, label: 581141901, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: {actor: A, label: 1664054730, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: {actor: A, label: 1984436282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: {actor: A, label: 1772313717, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 1690549626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 1690549626, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 3102756943, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 73794450, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: {actor: A, label: 73794450, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 40145858, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 1772313717, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &12 {generation: d6cd756ded552f8d87e0fd2cd7a5168d@ff41b428, initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=get-then-set"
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
      - &13 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &18 {Redis: {name: GET, text: 'GET lock:default', arguments: [!bytes 'lock:default'], keys: [[GET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 60ae74c52fd93de1257\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "60ae74c52fd93de12577a6ee95333661", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &19 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &20 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *9
      - {slot: A, statement: &10 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default d6cd756ded552f8d87e\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'd6cd756ded552f8d87e0fd2cd7a5168d@ff41b428', [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &11 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 60ae74c52fd93de1257\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "60ae74c52fd93de12577a6ee95333661", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &22 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &23 {actor: A, label: 3130099822, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &24 {actor: A, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &25 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &26 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &27 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &28 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &29 {actor: A, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 873290370, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=get-then-set', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":64.934,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"711e57fe8f618e04a146f07421ab0000\",\"retries\":0,\"wait_ms\":30.769,\"hold_ms\":34.04,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &31 [&142 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: d6cd756ded552f8d87e0fd2cd7a5168d@ff41b428, initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &155 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [7, 2], missed: [0, 0], pending: [0, 17]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &156
      - plan: &67 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *13
        - *14
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default f327b8525082631f2b8\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'f327b8525082631f2b8ca830308f2e54', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *9
        - *15
        - *9
        - *16
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f327b8525082631f2b8\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f327b8525082631f2b8ca830308f2e54', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 79608f6f9a7f0153668\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "79608f6f9a7f015366897bd338062f20", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 79608f6f9a7f0153668\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "79608f6f9a7f015366897bd338062f20", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &69 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
        trace: &70
        - &57 [&93 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [&94 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [&95 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &71 [&61 {id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &72 [&62 {id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &73 [&63 {id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &74 [&99 {id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&100 {id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&101 {id: &34 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &102 [{id: &35 {actor: B, label: 3130099822, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &103 [&113 {id: &36 {actor: B, label: 2686738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &104 [&114 {id: &37 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &105 [&115 {id: &38 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &106 [&116 {id: &39 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - &107 [&117 {id: &40 {actor: B, label: 873290370, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=get-then-set
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":244.368,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"ae318de2652a955b5bd6129efb0591d0\",\"retries\":0,\"wait_ms\":84.378,\"hold_ms\":159.89,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=get-then-set
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":167.512,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":73.261,\"hold_ms\":94.129,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &41 {A: &30 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *30}
        logs: {}
        state:
          clock: {start: 1798832800.2039974, length: 0.4758627414703369}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *31
          expired_keys: []
          ports: &42 [18046, 21994, 26202, 29887, 33853, 34573, 34815, 36159, 36203, 37463, 37525, 37851, 39793, 40881, 41201, 41669, 42071, 42073, 42925, 43811, 44483, 45695]
          delay_queues: []
          has_unread_keys: false
      - plan: &43 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &44 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default cecddc7e05671429688\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'cecddc7e05671429688119ed3e933f91', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        - &47 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default cecddc7e05671429688\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'cecddc7e05671429688119ed3e933f91', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default a6ecb42d4346903667b\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'a6ecb42d4346903667b630c013775256', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default a6ecb42d4346903667b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'a6ecb42d4346903667b630c013775256', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
        trace: &52
        - [&120 {id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&121 {id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&122 {id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&123 {id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&124 {id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&125 {id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&126 {id: &59 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&127 {id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&128 {id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &129 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &130 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &131 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &132 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &133 [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - &134 [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=get-then-set
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":195.116,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"92fa362e9a7d5729b78e0faf781865b2\",\"retries\":0,\"wait_ms\":56.414,\"hold_ms\":138.605,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=get-then-set
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":111.77,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":57.677,\"hold_ms\":53.98,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *41
        logs: {}
        state:
          clock: {start: 1798832800.821859, length: 0.38375020027160645}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *31
          expired_keys: []
          ports: *42
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &157
        Reference:
          plan: *43
          fault: null
          steps:
          - *44
          - *45
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 3b82ff99cd3655b0d2f\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "3b82ff99cd3655b0d2ff7c0ed040fd5d", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *46
          - *32
          - *47
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3b82ff99cd3655b0d2f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3b82ff99cd3655b0d2ff7c0ed040fd5d", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 6eb6116c43180ab1a17\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "6eb6116c43180ab1a173bef798cd842e", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          - *50
          - *33
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6eb6116c43180ab1a17\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6eb6116c43180ab1a173bef798cd842e", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *51
          trace: *52
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":173.654,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"bbb293b0cf52e13f0dab85c20f4d5dec\",\"retries\":0,\"wait_ms\":48.674,\"hold_ms\":124.884,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":215.571,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":97.223,\"hold_ms\":118.248,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832802.0286925, length: 0.5113017559051514}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 050c655bcdb043366f3\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "050c655bcdb043366f33817ce6e1a245", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default c4c60aceb8f08795275\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'c4c60aceb8f0879527590c845aa80e7f', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &55 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - &78 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c4c60aceb8f08795275\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c4c60aceb8f0879527590c845aa80e7f', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 050c655bcdb043366f3\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "050c655bcdb043366f33817ce6e1a245", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *57
            - *58
            - &136 [&64 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &137 [&65 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &138 [&80 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &139 [&81 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &140 [&82 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &141 [&83 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&84 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&85 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&86 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &87 [&166 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &88 [&167 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &89 [&168 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - &90 [&66 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":366.861,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":300.213,\"hold_ms\":66.539,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":178.566,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"803493ee4f715172e82b744df1cb2a91\",\"retries\":0,\"wait_ms\":101.375,\"hold_ms\":77.082,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832801.4213343, length: 0.3844468593597412}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &177 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 0210d4b7f4183e2182d\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "0210d4b7f4183e2182d01b191ef3175a", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &179 {slot: A, statement: &108 {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *9
            - *15
            - *9
            - *16
            - *53
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0210d4b7f4183e2182d\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0210d4b7f4183e2182d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0210d4b7f4183e2182d01b191ef3175a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Ended: A}]
            trace:
            - *57
            - *58
            - *60
            - [{id: &182 {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
            - &96 [*61, 4]
            - &97 [*62, 5]
            - &98 [*63, 6]
            - &75 [*64, 8]
            - &76 [*65, 9]
            - [&169 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*66, 10]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":411.3,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"377a7eea343df3afe52fdfee8087052e\",\"retries\":0,\"wait_ms\":101.96,\"hold_ms\":309.242,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":118.685,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":118.591,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832802.7057822, length: 0.4362161159515381}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &158
        Reference:
          plan: *67
          fault: null
          steps:
          - *13
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 0adb341d73bdcd8ff91\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "0adb341d73bdcd8ff9148ab7dd6de87e", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *15
          - *9
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0adb341d73bdcd8ff91\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0adb341d73bdcd8ff9148ab7dd6de87e", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *53
          - *54
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 9e9ff0cb2718f7a6e19\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "9e9ff0cb2718f7a6e190abaac1ba4630", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *68
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9e9ff0cb2718f7a6e19\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9e9ff0cb2718f7a6e190abaac1ba4630", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *69
          trace: *70
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":169.821,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"ca07f35f63575f978c70d4bc00a3b48a\",\"retries\":0,\"wait_ms\":78.901,\"hold_ms\":90.827,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":91.883,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":34.297,\"hold_ms\":57.49,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832803.881119, length: 0.28020310401916504}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 3e17d9a1e7538df3206\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "3e17d9a1e7538df32061ff339fcab382", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *15
            - *9
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3e17d9a1e7538df3206\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3e17d9a1e7538df32061ff339fcab382", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "3e17d9a1e7538df3206\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *57
            - *58
            - *60
            - *71
            - *72
            - *73
            - *74
            - *75
            - *76
            - [*66, 7]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":132.688,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"bc23a66634748bad50fa19cf02e41591\",\"retries\":0,\"wait_ms\":45.668,\"hold_ms\":86.922,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":24.662,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":24.578,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832803.6099608, length: 0.14441442489624023}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *14
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 84c3042b7e2fbb3304b\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "84c3042b7e2fbb3304b0290b94dc990a", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *55
            - *77
            - *55
            - *78
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 84c3042b7e2fbb3304b\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "84c3042b7e2fbb3304b0290b94dc990a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default fd9875d4906d71c63ca\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'fd9875d4906d71c63ca77e4e358a51d5', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *79
            - *56
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fd9875d4906d71c63ca\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fd9875d4906d71c63ca77e4e358a51d5', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *57
            - [*64, 2]
            - [*65, 3]
            - [*80, 4]
            - [*81, 5]
            - [*82, 6]
            - [*83, 7]
            - [*84, 8]
            - [*85, 9]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*86, 10]
            - *87
            - *88
            - *89
            - *90
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":231.448,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":209.074,\"hold_ms\":22.276,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":139.255,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"2c4ac313f5735c58724ab14c890bd072\",\"retries\":0,\"wait_ms\":62.115,\"hold_ms\":77.042,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832804.2578714, length: 0.24071907997131348}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &159
        Reference:
          plan: *67
          fault: null
          steps:
          - *13
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default f5100f40aa0c212bf5c\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'f5100f40aa0c212bf5c3efd7bddcbd76', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *15
          - *9
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f5100f40aa0c212bf5c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f5100f40aa0c212bf5c3efd7bddcbd76', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *53
          - *54
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default bb3b66af70fa24bb6d7\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'bb3b66af70fa24bb6d78051a83c06ec8', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *68
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bb3b66af70fa24bb6d7\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bb3b66af70fa24bb6d78051a83c06ec8', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *69
          trace: *70
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":136.564,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"b5e3881bc3d3e8302b2a6d32ce78f619\",\"retries\":0,\"wait_ms\":57.907,\"hold_ms\":78.565,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":128.648,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":61.062,\"hold_ms\":67.475,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832807.1418295, length: 0.3258683681488037}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - &160
        Reference:
          plan: *67
          fault: null
          steps:
          - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default e0c31e7958a88ed9971\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'e0c31e7958a88ed99717b38913e9e7fe', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &91 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *91
          - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default e0c31e7958a88ed9971\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'e0c31e7958a88ed99717b38913e9e7fe', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 215fb828a325e0d2b17\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "215fb828a325e0d2b178454a245c4655", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &92 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *92
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 215fb828a325e0d2b17\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "215fb828a325e0d2b178454a245c4655", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
          trace:
          - [*93, 1]
          - &109 [*94, 2]
          - &110 [*95, 3]
          - *96
          - *97
          - *98
          - &111 [*99, 7]
          - &112 [*100, 8]
          - [*101, 0]
          - *102
          - *103
          - *104
          - *105
          - *106
          - *107
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":130.958,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"9eaf6105f3376bca489593acd509e5c4\",\"retries\":0,\"wait_ms\":39.666,\"hold_ms\":91.191,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":251.074,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":190.919,\"hold_ms\":60.054,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832807.65087, length: 0.2794034481048584}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - &161
        Reference:
          plan: *67
          fault: null
          steps:
          - *13
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2ec758b2f00d7b02f20\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "2ec758b2f00d7b02f20429840b817792", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *15
          - *9
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2ec758b2f00d7b02f20\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2ec758b2f00d7b02f20429840b817792", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *53
          - *54
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5b1406e6315bcf454bb\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "5b1406e6315bcf454bbc9b15fe3f77d9", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *68
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5b1406e6315bcf454bb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5b1406e6315bcf454bbc9b15fe3f77d9", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *69
          trace: *70
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":227.495,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"99bccb2ee40553ec40cb73c25c604c89\",\"retries\":0,\"wait_ms\":63.855,\"hold_ms\":163.536,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":184.522,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":84.951,\"hold_ms\":99.47,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832808.0567136, length: 1.5811340808868408}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - &162
        Reference:
          plan: *67
          fault: null
          steps:
          - *13
          - *53
          - *14
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 9980c692ca1fea79e43\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "9980c692ca1fea79e43dd595fc3d4a08", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *9
          - *15
          - *9
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9980c692ca1fea79e43\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9980c692ca1fea79e43dd595fc3d4a08", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *54
          - &178 {slot: B, statement: *108, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d48816a21773d3aa058\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'd48816a21773d3aa058e730d7305dd6a', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *68
          - *21
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d48816a21773d3aa058\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd48816a21773d3aa058e730d7305dd6a', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
          trace:
          - *57
          - *109
          - *110
          - *96
          - *97
          - *98
          - *111
          - *112
          - [*101, 1]
          - *102
          - [{id: &180 {actor: B, label: 3465950469, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
          - [*113, 11]
          - [*114, 12]
          - [*115, 13]
          - [*116, 14]
          - [*117, 15]
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":286.516,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"3203e77ee2bead9d3af0535343e5bf37\",\"retries\":0,\"wait_ms\":108.388,\"hold_ms\":178.021,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":543.669,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":456.805,\"hold_ms\":86.77,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832809.843047, length: 0.597942590713501}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - &163
        Reference:
          plan: *43
          fault: null
          steps:
          - {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 6950b7917404c718b78\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "6950b7917404c718b786540715b14844", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &118 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *118
          - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d6cd756ded552f8d87e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 6950b7917404c718b78\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "6950b7917404c718b786540715b14844", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 7398256cfd71469c908\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "7398256cfd71469c908a8673fce0b4ce", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &119 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 7398256cfd71469c908\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "7398256cfd71469c908a8673fce0b4ce", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
          trace:
          - [*120, 1]
          - [*121, 2]
          - [*122, 3]
          - [*123, 4]
          - [*124, 5]
          - [*125, 6]
          - [*126, 7]
          - [*127, 8]
          - [*128, 0]
          - *129
          - *130
          - *131
          - *132
          - *133
          - *134
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":175.942,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"1a03b7054cdebc419ec45cba085e3685\",\"retries\":0,\"wait_ms\":62.89,\"hold_ms\":112.967,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=get-then-set
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":445.863,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":360.218,\"hold_ms\":85.544,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *41
          logs: {}
          state:
            clock: {start: 1798832810.7207685, length: 0.49097514152526855}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *31
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &143 {order: [A, B], pauses: [*24, *59], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default fea48d3800c72b1ab2c\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'fea48d3800c72b1ab2ceebdcb1d97c62', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 18b05af25869518622e\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "18b05af25869518622edbdb0bffa045f", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *55
            - *77
            - *55
            - *78
            - *9
            - *15
            - *9
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fea48d3800c72b1ab2c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fea48d3800c72b1ab2ceebdcb1d97c62', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 18b05af25869518622e\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "18b05af25869518622edbdb0bffa045f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &135 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default d6cd756ded552f8d87e\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes 'd6cd756ded552f8d87e0fd2cd7a5168d@ff41b428', [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &144 {slot: B, statement: *135, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}, {Answered: 9}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
            trace:
            - *57
            - *58
            - *136
            - *137
            - *138
            - *139
            - *140
            - *141
            - &145 [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - &146 [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - &147 [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 11]
            - &148 [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 12]
            - &149 [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 13]
            - &150 [&175 {id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 14]
            - &151 [{id: *59, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - &152 [&176 {id: *40, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            - &153 [{id: {actor: B, label: 1011334100, occurrence: 0}, position: 1, pauses_before: 2, is_uncontended: true}, 16]
            - [{id: {actor: B, label: 1011334100, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 17]
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":329.755,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"16fe3f6cd80aa79cc8354a29148224db\",\"retries\":0,\"wait_ms\":254.941,\"hold_ms\":74.715,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":343.272,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"807fa02cd204e56e9b0ef4b8a7340865\",\"retries\":0,\"wait_ms\":91.497,\"hold_ms\":251.665,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832806.2795494, length: 0.5468206405639648}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &154 [*142, {key: [0, !bytes 'ledger:default'], old: *12, new: {generation: d6cd756ded552f8d87e0fd2cd7a5168d@ff41b428, initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays:
          - plan: *143
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 16cf52c5da7b4bc0535\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "16cf52c5da7b4bc0535dfa6d8dc4c56b", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 0ceaf03b3970d5d5c31\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "0ceaf03b3970d5d5c31f04fae195dc10", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *55
            - *77
            - *55
            - *78
            - *9
            - *15
            - *9
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 16cf52c5da7b4bc0535\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "16cf52c5da7b4bc0535dfa6d8dc4c56b", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 0ceaf03b3970d5d5c31\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "0ceaf03b3970d5d5c31f04fae195dc10", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *144
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}, {Answered: 9}, {Answered: 15}, {Answered: 16}, {Ended: B}]
            trace:
            - *57
            - *58
            - *136
            - *137
            - *138
            - *139
            - *140
            - *141
            - *145
            - *146
            - *147
            - *148
            - *149
            - *150
            - *151
            - *152
            - *153
            reached: 2
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":358.533,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"8145032e934eaab27ddf41228f4a3eaf\",\"retries\":0,\"wait_ms\":236.058,\"hold_ms\":122.383,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":415.372,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"232a98fa1b870c650172c1e3b8619e66\",\"retries\":0,\"wait_ms\":78.523,\"hold_ms\":336.75,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832811.5055919, length: 0.5353279113769531}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *154
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 9, {window_end: null, sources: &195 {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
    locks:
    - operations: *155
      baseline:
        serial: *156
        order_varies: false
        entries:
        - *157
        - *158
        - *159
        - *160
        - *161
        - *162
        - *163
        - Reference:
            plan: *67
            fault: null
            steps:
            - *13
            - *14
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default f75ac44ab4409e3a7ac\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'f75ac44ab4409e3a7acfe1fc81c870b8', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *9
            - *15
            - *9
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default f75ac44ab4409e3a7ac\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'f75ac44ab4409e3a7acfe1fc81c870b8', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 9b6072182e8c225dd95\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "9b6072182e8c225dd95b3fd75075a79f", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - *68
            - *21
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9b6072182e8c225dd95\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9b6072182e8c225dd95b3fd75075a79f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *69
            trace: *70
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":111.119,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"95bc668ba3779f048eb0b16d591c2d13\",\"retries\":0,\"wait_ms\":47.57,\"hold_ms\":63.442,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=get-then-set
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":154.921,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":51.502,\"hold_ms\":103.32,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *41
            logs: {}
            state:
              clock: {start: 1798832818.7785437, length: 0.3347291946411133}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *31
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:default']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *67, conditions: &164 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8867f9ef6d4e1649a13\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "8867f9ef6d4e1649a131dfd18932e8f0", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8867f9ef6d4e1649a13\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8867f9ef6d4e1649a131dfd18932e8f0", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default cf5f6705c75b1bb3ecc\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'cf5f6705c75b1bb3eccccbf19f11e4e3', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *68
                - *21
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default cf5f6705c75b1bb3ecc\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'cf5f6705c75b1bb3eccccbf19f11e4e3', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *69
                trace: *70
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":451.868,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"0d5f6ca4b8466a31d14dc72f286efbc7\",\"retries\":0,\"wait_ms\":219.638,\"hold_ms\":222.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":288.302,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":162.986,\"hold_ms\":125.222,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832812.9934716, length: 0.8118104934692383}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *164
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4978}]], [[{Expiring: 9977}], [{Expiring: 9971}]], [[{Expiring: 9945}], [{Expiring: 9923}]], [[{Expiring: 9909}], [{Expiring: 9885}]], [[{Expiring: 9862}], [{Expiring: 9837}]], [[{Expiring: 9803}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4993}]], [[{Expiring: 9985}], [{Expiring: 9961}]], [[{Expiring: 9949}], [{Expiring: 9941}]], [[{Expiring: 9932}], [{Expiring: 9917}]], [[{Expiring: 9905}], [Absent]]]
            has_references: false
          - trial: {plan: &165 {order: [A, B], pauses: [*25], swaps_workers: false}, conditions: *164, is_replay: false}
            run:
              Ok:
                plan: *165
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 42aaf46b8d631ab6318\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "42aaf46b8d631ab631839247e3e949fd", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *53
                - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "42aaf46b8d631ab6318\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - *9
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 42aaf46b8d631ab6318\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "42aaf46b8d631ab631839247e3e949fd", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *57
                - *58
                - *60
                - &170 [*64, 4]
                - &171 [*65, 5]
                - &172 [*166, 3]
                - [*167, 6]
                - [*168, 7]
                - [*169, 8]
                - &185 [*66, 9]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":823.939,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"beac77c29fd8fbcbcde7a731f63f11b6\",\"retries\":0,\"wait_ms\":407.3,\"hold_ms\":416.538,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":94.172,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":94.075,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832813.997845, length: 0.879910945892334}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *164
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4952}]], [[{Expiring: 9955}], [{Expiring: 9937}]], [[{Expiring: 9912}], [{Expiring: 9875}]], [[{Expiring: 9847}], [{Expiring: 9845}]], [[{Expiring: 9835}], [{Expiring: 9796}]], [[{Expiring: 9750}], [{Expiring: 9725}]], [[{Expiring: 9685}], [{Expiring: 9678}]], [[{Expiring: 9631}], [Absent]]]
            has_references: false
          - trial: {plan: *165, conditions: &173 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *165
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default be49d9da0c3b7aa7899\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'be49d9da0c3b7aa7899e8e6710767322', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default ea04ad54d90df48f7f9\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'ea04ad54d90df48f7f921934b5e79b5e', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *55
                - *77
                - *55
                - *78
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ea04ad54d90df48f7f9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ea04ad54d90df48f7f921934b5e79b5e', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *79
                - *56
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default be49d9da0c3b7aa7899\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'be49d9da0c3b7aa7899e8e6710767322', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 3}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
                trace:
                - *57
                - *58
                - *60
                - *170
                - *171
                - [*80, 6]
                - [*81, 7]
                - [*82, 8]
                - [*83, 9]
                - [*84, 10]
                - [*85, 11]
                - *172
                - *88
                - *89
                - *90
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":1098.829,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":435.176,\"hold_ms\":663.553,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":497.657,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"cb5220f556b8c56a33d302e70bc956a9\",\"retries\":0,\"wait_ms\":218.778,\"hold_ms\":278.776,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832815.0367684, length: 1.12542724609375}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *173
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4963}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4982}]], [[{Expiring: 9985}], [{Expiring: 9964}]], [[{Expiring: 9932}], [{Expiring: 9923}]], [[{Expiring: 9889}], [{Expiring: 9867}]], [[{Expiring: 9847}], [{Expiring: 9761}]], [[{Expiring: 9740}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &174 {order: [A, B], pauses: [*29, *37], swaps_workers: false}, conditions: *173, is_replay: false}
            run:
              Ok:
                plan: *174
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 34b8fe486b635059f1c\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "34b8fe486b635059f1cb02f6cce0f38e", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 34b8fe486b635059f1c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "34b8fe486b635059f1cb02f6cce0f38e", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 49db6ee76c33d97d183\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "49db6ee76c33d97d18340d7ca7a94053", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *68
                - *21
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 49db6ee76c33d97d183\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "49db6ee76c33d97d18340d7ca7a94053", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
                trace:
                - *57
                - *58
                - *60
                - *71
                - *72
                - *73
                - *74
                - *75
                - *76
                - &181 [*80, 10]
                - [*175, 7]
                - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 12]
                - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 13]
                - [*176, 14]
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":499.018,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"9b796fe22970fdc038891e194c1082ad\",\"retries\":0,\"wait_ms\":158.696,\"hold_ms\":340.213,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":403.699,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":140.802,\"hold_ms\":262.788,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832816.268646, length: 0.7309439182281494}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *173
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4992}]], [[{Expiring: 9967}], [{Expiring: 9959}]], [[{Expiring: 9956}], [{Expiring: 9942}]], [[{Expiring: 9916}], [{Expiring: 9915}]], [[{Expiring: 9878}], [{Expiring: 9871}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4986}]], [[{Expiring: 9977}], [{Expiring: 9940}]], [[{Expiring: 9899}], [{Expiring: 9885}]], [[{Expiring: 9869}], [{Expiring: 9865}]], [[{Expiring: 9834}], [{Expiring: 9824}]], [[{Expiring: 9805}], [Absent]]]
            has_references: false
          - trial: {plan: *177, conditions: *173, is_replay: false}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 859b0beb382fcaff305\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "859b0beb382fcaff3052ccf33ff75dde", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - *178
                - *54
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 5fabe52d3bce570e42d\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "5fabe52d3bce570e42d63323cd79865f", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *55
                - *77
                - *55
                - *78
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 5fabe52d3bce570e42d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "5fabe52d3bce570e42d63323cd79865f", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *179
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 859b0beb382fcaff305\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "859b0beb382fcaff3052ccf33ff75dde", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &186 {slot: A, statement: *135, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 6}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Ended: A}]
                trace:
                - *57
                - *58
                - *60
                - *71
                - *72
                - *73
                - &183 [*64, 7]
                - [{id: *180, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *76
                - *181
                - [*81, 11]
                - [*82, 12]
                - [*83, 13]
                - [*84, 14]
                - [*85, 15]
                - &184 [*169, 6]
                - [{id: *182, position: 0, pauses_before: 1, is_uncontended: true}, 16]
                - [*66, 17]
                - [&188 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 18]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1076.178,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"08a8db609746fb59511e9c1e8319fd74\",\"retries\":0,\"wait_ms\":295.095,\"hold_ms\":780.967,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":287.607,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"94c04c2e492e3e69b22bd3ce23a95525\",\"retries\":0,\"wait_ms\":120.384,\"hold_ms\":167.084,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832817.3567908, length: 1.232304573059082}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *154
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *173
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4979}]]
                  - [[{Expiring: 9987}], [{Expiring: 9983}]]
                  - [[{Expiring: 9975}], [{Expiring: 9962}]]
                  - [[{Expiring: 9955}], [{Expiring: 9943}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4992}]]
                  - [[{Expiring: 9976}], [{Expiring: 9968}]]
                  - [[{Expiring: 9961}], [{Expiring: 9958}]]
                  - [[{Expiring: 9944}], [{Expiring: 9934}]]
                  - [[{Expiring: 9915}], [{Expiring: 9897}]]
                  - [[{Expiring: 9885}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *177, conditions: *164, is_replay: false}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2e94da4429470518399\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "2e94da4429470518399c2747ada59b83", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2e94da4429470518399\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2e94da4429470518399\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2e94da4429470518399c2747ada59b83", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &189 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 6}, {Answered: 9}, {Ended: A}]
                trace: &190
                - *57
                - *58
                - *60
                - *71
                - *72
                - *73
                - *183
                - &187 [*65, 8]
                - *184
                - *185
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":369.711,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"fa58f7e60b1e0514c025437b96e2d611\",\"retries\":0,\"wait_ms\":169.137,\"hold_ms\":200.484,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":21.423,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":21.334,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832819.396634, length: 0.37726283073425293}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *164
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4992}]], [[{Expiring: 9994}], [{Expiring: 9987}]], [[{Expiring: 9986}], [{Expiring: 9983}]], [[{Expiring: 9971}], [{Expiring: 9967}]], [[{Expiring: 9951}], [{Expiring: 9950}]], [[{Expiring: 9943}], [{Expiring: 9937}]], [[{Expiring: 9907}], [{Expiring: 9852}]], [[{Expiring: 9838}], [Absent]]]
            has_references: false
          - trial: {plan: *177, conditions: *173, is_replay: true}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default adc9977702f03610efb\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'adc9977702f03610efb5763b4d3346db', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8307100d4b871260727\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "8307100d4b871260727b363bad1d1ab5", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *55
                - *77
                - *55
                - *78
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8307100d4b871260727\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8307100d4b871260727b363bad1d1ab5", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default adc9977702f03610efb\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'adc9977702f03610efb5763b4d3346db', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *186
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 6}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *57
                - *58
                - *60
                - *71
                - *72
                - *73
                - *183
                - *187
                - [*80, 9]
                - [*81, 10]
                - [*82, 11]
                - [*83, 12]
                - [*84, 13]
                - [*85, 14]
                - *184
                - [*66, 15]
                - [*188, 16]
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":779.334,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"4239b5116b4453fb41e774aacbd4fae3\",\"retries\":0,\"wait_ms\":154.977,\"hold_ms\":624.258,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24421,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":415.749,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"ced32481658ef2e3d40b6a310a00c2d9\",\"retries\":0,\"wait_ms\":211.28,\"hold_ms\":204.366,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832819.8834636, length: 0.8437016010284424}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *154
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *173
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4994}]]
                  - [[{Expiring: 9984}], [{Expiring: 9967}]]
                  - [[{Expiring: 9956}], [{Expiring: 9932}]]
                  - [[{Expiring: 9931}], [{Expiring: 9916}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 4978}]]
                  - [[{Expiring: 9987}], [{Expiring: 9984}]]
                  - [[{Expiring: 9963}], [{Expiring: 9947}]]
                  - [[{Expiring: 9928}], [{Expiring: 9912}]]
                  - [[{Expiring: 9864}], [{Expiring: 9852}]]
                  - [[{Expiring: 9814}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *177, conditions: &191 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 3bf74abc2d103fa442d\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "3bf74abc2d103fa442d84e87d9dfbb46", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "3bf74abc2d103fa442d\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 3bf74abc2d103fa442d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "3bf74abc2d103fa442d84e87d9dfbb46", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *189
                trace: *190
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":582.644,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"7a4e47cb4e68dce23e94517fa11054ae\",\"retries\":0,\"wait_ms\":195.811,\"hold_ms\":386.733,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":24421,\"lock_acquired\":false,\"stock_before\":-1,\"stock_after\":-1,\"duration_ms\":83.809,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":null,\"retries\":0,\"wait_ms\":83.601,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *41
                logs: {}
                state:
                  clock: {start: 1798832821.6702135, length: 0.5955266952514648}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *191
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4985}]], [[{Expiring: 9976}], [{Expiring: 9936}]], [[{Expiring: 9931}], [{Expiring: 9925}]], [[{Expiring: 9918}], [{Expiring: 9914}]], [[{Expiring: 9876}], [{Expiring: 9871}]], [[{Expiring: 15987}], [{Expiring: 15973}]], [[{Expiring: 15914}], [{Expiring: 15882}]], [[{Expiring: 15849}], [Absent]]]
            has_references: false
          - trial: {plan: *177, conditions: &192 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2318d2dd82cb9383df3\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes "2318d2dd82cb9383df3b8ba791896d60", [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2318d2dd82cb9383df3\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2318d2dd82cb9383df3b8ba791896d60", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *189
                trace: *190
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":456.597,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"b00391d3bc2cdba06eea2e1b69fe2d09\",\"retries\":0,\"wait_ms\":139.671,\"hold_ms\":316.824,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:internal\",\"title\":\"Internal error\",\"status\":500,\"detail\":\"at the acquire step, redis rejected the command: \\\"REJECTED\\\": locklab_source_probe\",\"outcome\":\"error\"}\n"
                endings: &193 {A: *30, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
                logs:
                  B: "2027-01-01T19:47:02.962433Z  WARN locklab_shop::order::log: purchase failed lock=\"safe\" mistake=\"get-then-set\" product=default outcome=\"error\" reason=at the acquire step, redis rejected the command: \"REJECTED\": locklab_source_probe order_id=\"7629902e2eeda61c41bab54b5efcf81a\" duration_ms=90.745 wait_ms=90.654 work_ms=0.0 hold_ms=0.0 retries=0\n"
                state:
                  clock: {start: 1798832822.6104448, length: 0.6580848693847656}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *192
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9990}], [{Expiring: 9975}]], [[{Expiring: 9963}], [{Expiring: 9943}]], [[{Expiring: 9933}], [{Expiring: 9923}]], [[{Expiring: 9876}], [{Expiring: 9873}]], [[{Expiring: 15982}], [{Expiring: 15973}]], [[{Expiring: 15910}], [{Expiring: 15890}]], [[{Expiring: 15868}], [Absent]]]
            has_references: false
          - trial: {plan: *177, conditions: &194 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *177
                fault: null
                steps:
                - *13
                - *14
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default abcaf74ac649d48a931\u2026 PX 5000", arguments: [!bytes 'lock:default', !bytes 'abcaf74ac649d48a931c123d91f0e804', [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *9
                - *15
                - *9
                - *16
                - *53
                - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "abcaf74ac649d48a931\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default abcaf74ac649d48a931\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'abcaf74ac649d48a931c123d91f0e804', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *189
                trace: *190
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":24343,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":590.657,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"get-then-set\",\"order_id\":\"43c5e1cd6a5cf7138c89cf44be46706f\",\"retries\":0,\"wait_ms\":256.345,\"hold_ms\":334.185,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=get-then-set
                  status: 503
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:unavailable\",\"title\":\"Backend unavailable\",\"status\":503,\"detail\":\"at the acquire step, redis did not reply, so the outcome is unknown: broken pipe\",\"outcome\":\"unavailable\"}\n"
                endings: *193
                logs: {}
                state:
                  clock: {start: 1798832823.5647345, length: 0.6370377540588379}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *31
                  expired_keys: []
                  ports: *42
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *194
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4988}]], [[{Expiring: 9982}], [{Expiring: 9976}]], [[{Expiring: 9966}], [{Expiring: 9960}]], [[{Expiring: 9950}], [{Expiring: 9930}]], [[{Expiring: 9896}], [{Expiring: 9883}]], [[{Expiring: 15988}], [{Expiring: 15965}]], [[{Expiring: 15904}], [{Expiring: 15870}]], [[{Expiring: 15843}], [Absent]]]
            has_references: false
        sources: {"0": *195, "4": *195}
        failure: null
  unchecked: []
  independent: []
  aborted: null
