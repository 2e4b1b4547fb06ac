Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 1, checked: [GET /purchase], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset?stock=1"
    headers: &8 [[host, !bytes "127.0.0.1:24319"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &9 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: &1 {Redis: {name: WATCH, text: 'WATCH lock:', arguments: [!bytes 'lock:'], keys: [[WATCH, !bytes 'lock:']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; BLPOP lock: lock:; GET; EXEC', arguments: [!bytes 'lock:', !bytes 'lock:'], keys: [[BLPOP, !bytes 'lock:'], [GET, []]], script_hash: null, parts: [BLPOP, GET]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Error: {message: EXECABORT Transaction discarded because of previous errors., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXEC, text: 'MULTI; PUBSUB NUMSUB lock:; GET; EXEC', arguments: [!bytes 'NUMSUB', !bytes 'lock:'], keys: [[PUBSUB, !bytes 'NUMSUB'], [GET, []]], script_hash: null, parts: [PUBSUB, GET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', !bytes "100"], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &4 {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "EVALSHA 7805fda68195d0db6a5\u2026 2 ledger:default history:default", arguments: [!bytes "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", [50], !bytes 'ledger:default', !bytes 'history:default'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: "7805fda68195d0db6a5f36eac4c8e0ae1c87022e", parts: ["7805fda68195d0db6a5\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "a2dc9068324f31e2211\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LRANGE, text: 'LRANGE answers:default 0 499', arguments: [!bytes 'answers:default', [48], !bytes "499"], keys: [[LRANGE, !bytes 'answers:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &6 {Redis: {name: EVALSHA, text: "EVALSHA b8f80d0d3e07e7753e5\u2026 1 lock:default released:default", arguments: [!bytes 'b8f80d0d3e07e7753e539645c0962022c16f4b45', [49], !bytes 'lock:default', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: b8f80d0d3e07e7753e539645c0962022c16f4b45, parts: ["b8f80d0d3e07e7753e5\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - *7
      - *7
      - *7
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 580a191f3c45b430b0e\u2026 5 inventory:default ledger:default history:default recorded:default histories", arguments: [!bytes "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", [53], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'history:default', !bytes 'recorded:default', !bytes 'histories', [49]], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "580a191f3c45b430b0e97f0a6d9aa8e3c037c72a", parts: ["580a191f3c45b430b0e\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 8afea812c8d0f6136ce\u2026 2 lock: lock:/", arguments: [!bytes "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", [50], !bytes 'lock:', !bytes 'lock:/'], keys: [[EVALSHA, !bytes 'lock:']], script_hash: "8afea812c8d0f6136ceb3dfa9fb5b82a34c71013", parts: ["8afea812c8d0f6136ce\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: true}
      events: []
      trace:
      - [{id: {actor: A, label: 1664054730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: {actor: A, label: 581141901, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: {actor: A, label: 1664054730, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: {actor: A, label: 1984436282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: {actor: A, label: 1772313717, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: {actor: A, label: 1772313717, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: {actor: A, label: 1690549626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 1690549626, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: {actor: A, label: 3102756943, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 73794450, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: {actor: A, label: 73794450, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      - [{id: {actor: A, label: 73794450, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      - [{id: {actor: A, label: 73794450, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 12]
      - [{id: {actor: A, label: 73794450, occurrence: 4}, position: 0, pauses_before: 0, is_uncontended: true}, 13]
      - [{id: {actor: A, label: 1772313717, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 14]
      - [{id: {actor: A, label: 40145858, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 15]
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
        key_changes: [{key: [0, !bytes 'inventory:default'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: null, new: &14 {generation: a2dc9068931f1d695daf6a65029544e2@9e52c72c, initial: "1", sold: "0"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/purchase?lock=safe&mistake=read-before-lock"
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
      - &11 {slot: A, statement: &17 {Redis: {name: HGET, text: 'HGET ledger:default generation', arguments: [!bytes 'ledger:default', !bytes 'generation'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &18 {Redis: {name: HGET, text: 'HGET ledger:default sold', arguments: [!bytes 'ledger:default', !bytes 'sold'], keys: [[HGET, !bytes 'ledger:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &19 {Redis: {name: GET, text: 'GET inventory:default', arguments: [!bytes 'inventory:default'], keys: [[GET, !bytes 'inventory:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *10
      - *11
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bcc405cb951ed5b4ae9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bcc405cb951ed5b4ae9ac044048ba2b5', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &12 {Redis: {name: EVALSHA, text: "EVALSHA 80507a500528abd2f6a\u2026 2 inventory:default ledger:default a2dc9068931f1d695da\u2026 0 1", arguments: [!bytes "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", [50], !bytes 'inventory:default', !bytes 'ledger:default', !bytes 'a2dc9068931f1d695daf6a65029544e2@9e52c72c', [48], [49], []], keys: [[EVALSHA, !bytes 'inventory:default']], script_hash: "80507a500528abd2f6a5b437bb51bf1ce8b6c7b8", parts: ["80507a500528abd2f6a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &13 {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bcc405cb951ed5b4ae9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bcc405cb951ed5b4ae9ac044048ba2b5', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &21 {actor: A, label: 2135787052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &22 {actor: A, label: 2135787052, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &23 {actor: A, label: 1898416857, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &24 {actor: A, label: 2135787052, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &25 {actor: A, label: 2135787052, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &26 {actor: A, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &27 {actor: A, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: {actor: A, label: 3466380166, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &28 {actor: A, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: {actor: A, label: 873290370, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      reached: 0
      exchanges: [{slot: A, request: 'GET /purchase?lock=safe&mistake=read-before-lock', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":162.859,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"7bbdfe0794a210735bf4a0cd52413e1f\",\"retries\":0,\"wait_ms\":37.494,\"hold_ms\":98.063,\"fencing_token\":null,\"ttl_violated\":false}\n"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &30 [&107 {key: [0, !bytes 'inventory:default'], old: "1", new: "0", has_ttl: false}, {key: [0, !bytes 'ledger:default'], old: *14, new: {generation: a2dc9068931f1d695daf6a65029544e2@9e52c72c, initial: "1", sold: "1"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &127 [[GET /purchase, GET /purchase], false]
    progress: {coverage: {run: [7, 0], missed: [0, 0], pending: [0, 43]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &128
      - plan: &40 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *11
        - *10
        - *15
        - *10
        - *11
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bbf8237671ae8516193\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bbf8237671ae8516193b5e7d133b823c', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bbf8237671ae8516193\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bbf8237671ae8516193b5e7d133b823c', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &44
        - &46 [&57 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [&58 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &48 [&59 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &49 [&60 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &50 [&61 {id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &51 [&62 {id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &116 [&63 {id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&64 {id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&65 {id: &34 {actor: B, label: 2135787052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &66 [{id: &35 {actor: B, label: 2135787052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &67 [{id: &36 {actor: B, label: 1898416857, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &68 [{id: &37 {actor: B, label: 2135787052, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: A
          request: GET /purchase?lock=safe&mistake=read-before-lock
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":151.387,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"a56078ad18e79c2515a267f87478d956\",\"retries\":0,\"wait_ms\":67.221,\"hold_ms\":28.455,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: B
          request: GET /purchase?lock=safe&mistake=read-before-lock
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":132.622,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: &38 {A: &29 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *29}
        logs: {}
        state:
          clock: {start: 1798832841.3724473, length: 0.3936331272125244}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *30
          expired_keys: []
          ports: &39 [17988, 19715, 20263, 29775, 32935, 33023, 33549, 34275, 34369, 35261, 35365, 36289, 36421, 37393, 37863, 39137, 40985, 41043, 41755, 44519, 44537, 45247]
          delay_queues: []
          has_unread_keys: false
      - plan: &76 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *31
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default fc188c0d2f10d5c23cd\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'fc188c0d2f10d5c23cda1756334969a7', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &79 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default fc188c0d2f10d5c23cd\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'fc188c0d2f10d5c23cda1756334969a7', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &77 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - &81 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&82 {id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&83 {id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&84 {id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&85 {id: &52 {actor: B, label: 2135787052, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&86 {id: &53 {actor: B, label: 2686738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&87 {id: &103 {actor: B, label: 3466380166, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&88 {id: &104 {actor: B, label: 873290370, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&89 {id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &90 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &91 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &92 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: B
          request: GET /purchase?lock=safe&mistake=read-before-lock
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":154.968,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"28c3238abce2956f8fd2d8f810948218\",\"retries\":0,\"wait_ms\":19.124,\"hold_ms\":97.822,\"fencing_token\":null,\"ttl_violated\":false}\n"
        - slot: A
          request: GET /purchase?lock=safe&mistake=read-before-lock
          status: 200
          location: null
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "{\"success\":false,\"process_id\":25937,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":54.389,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
        endings: *38
        logs: {}
        state:
          clock: {start: 1798832841.816701, length: 0.2815110683441162}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *30
          expired_keys: []
          ports: *39
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &129
        Reference:
          plan: *40
          fault: null
          steps:
          - *11
          - *10
          - *15
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 217ecf5dbf6f4a3eae3\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "217ecf5dbf6f4a3eae32f6d57d009e74", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 217ecf5dbf6f4a3eae3\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "217ecf5dbf6f4a3eae32f6d57d009e74", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *20
          - *42
          - *20
          events: *43
          trace: *44
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":201.372,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"88b57a547109d09de27152f0b6bbc607\",\"retries\":0,\"wait_ms\":86.035,\"hold_ms\":45.202,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":73.89,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832843.0980647, length: 0.3966689109802246}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &136 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *11
            - *10
            - *15
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8ade0b1c1e37cee7c53\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8ade0b1c1e37cee7c53b4f1914b95b20", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *41
            - &45 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 4402db2cda67b85769b\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4402db2cda67b85769b853ab763bebb4", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8ade0b1c1e37cee7c53\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8ade0b1c1e37cee7c53b4f1914b95b20", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &137 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 6}, {Answered: 13}, {Ended: A}]
            trace: &138
            - *46
            - *47
            - *48
            - *49
            - *50
            - *51
            - &139 [&97 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &140 [&98 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &141 [&99 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &142 [&100 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &143 [&101 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &144 [&102 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &145 [&105 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&106 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":533.837,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"3465472ad7d75cab2447f03d41becb42\",\"retries\":0,\"wait_ms\":89.054,\"hold_ms\":283.447,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":-1,\"duration_ms\":155.621,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":70.195,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832842.3526855, length: 0.5644588470458984}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *30
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &130
        Reference:
          plan: *40
          fault: null
          steps:
          - *11
          - *10
          - *15
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 79bd389855e40c8e378\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "79bd389855e40c8e3784b4269b4e98d6", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 79bd389855e40c8e378\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "79bd389855e40c8e3784b4269b4e98d6", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *20
          - *42
          - *20
          events: *43
          trace: *44
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":113.376,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"6903959a4c7ee547d236ffe8af570680\",\"retries\":0,\"wait_ms\":23.849,\"hold_ms\":45.908,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":38.882,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832844.29352, length: 0.19289088249206543}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &131
        Reference:
          plan: *40
          fault: null
          steps:
          - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &55 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &54 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - *55
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default b6f0f5f91e334a34829\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'b6f0f5f91e334a348290e05c1de0ba3b', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default b6f0f5f91e334a34829\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'b6f0f5f91e334a348290e05c1de0ba3b', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &56 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - &96 [*57, 1]
          - &69 [*58, 2]
          - &70 [*59, 3]
          - &71 [*60, 4]
          - &72 [*61, 5]
          - &73 [*62, 6]
          - &74 [*63, 7]
          - &75 [*64, 8]
          - [*65, 0]
          - *66
          - *67
          - *68
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":147.098,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"1c9abd43ea2be767ae160b3d42cb04f6\",\"retries\":0,\"wait_ms\":39.017,\"hold_ms\":42.13,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":213.364,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832844.6297295, length: 0.23825287818908691}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &132
        Reference:
          plan: *40
          fault: null
          steps:
          - *11
          - *10
          - *15
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 9bb3ded48fe0c5bbdec\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "9bb3ded48fe0c5bbdec56fa2c4841212", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 9bb3ded48fe0c5bbdec\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "9bb3ded48fe0c5bbdec56fa2c4841212", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *20
          - *42
          - *20
          events: *43
          trace: *44
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":176.228,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"b6409f3db4befd517b793fa81dba7442\",\"retries\":0,\"wait_ms\":68.811,\"hold_ms\":67.977,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":64.59,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832845.0086257, length: 1.417410135269165}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &133
        Reference:
          plan: *40
          fault: null
          steps:
          - *11
          - *41
          - *10
          - *15
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default be4b15c66d2091cb861\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'be4b15c66d2091cb86166ef72c372d77', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default be4b15c66d2091cb861\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'be4b15c66d2091cb86166ef72c372d77', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *42
          - *20
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *46
          - *69
          - *70
          - *71
          - *72
          - *73
          - *74
          - *75
          - [*65, 1]
          - *66
          - *67
          - *68
          reached: 0
          exchanges:
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":248.093,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"7f10edfa20e1073c56f35ccc6536bfcf\",\"retries\":0,\"wait_ms\":57.918,\"hold_ms\":116.039,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":343.117,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832846.6945498, length: 0.41395998001098633}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - &134
        Reference:
          plan: *76
          fault: null
          steps:
          - *32
          - *77
          - *31
          - *78
          - *31
          - *32
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default a03654541dbe0eedd92\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'a03654541dbe0eedd929857cc39f2095', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *79
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default a03654541dbe0eedd92\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'a03654541dbe0eedd929857cc39f2095', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          - *80
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - *81
          - [*82, 2]
          - [*83, 3]
          - [*84, 4]
          - [*85, 5]
          - [*86, 6]
          - [*87, 7]
          - [*88, 8]
          - [*89, 1]
          - *90
          - *91
          - *92
          reached: 0
          exchanges:
          - slot: B
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":316.994,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"3dafa0c94e8e78e19c24b6db9424d786\",\"retries\":0,\"wait_ms\":104.966,\"hold_ms\":110.193,\"fencing_token\":null,\"ttl_violated\":false}\n"
          - slot: A
            request: GET /purchase?lock=safe&mistake=read-before-lock
            status: 200
            location: null
            is_dropped: false
            is_graphql: false
            sets_cookie: false
            body: !bytes "{\"success\":false,\"process_id\":25937,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":425.65,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
          endings: *38
          logs: {}
          state:
            clock: {start: 1798832847.385277, length: 0.46033382415771484}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *30
            expired_keys: []
            ports: *39
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &108 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: &93 {Redis: {name: EVALSHA, text: "EVALSHA b67abac2b77d8b3e0ba\u2026 4 ledger:default inventory:default history:default recorded:default 0", arguments: [!bytes 'b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f', [52], !bytes 'ledger:default', !bytes 'inventory:default', !bytes 'history:default', !bytes 'recorded:default', [48]], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b67abac2b77d8b3e0ba4aeb3d5fd9ea77dd0b22f, parts: ["b67abac2b77d8b3e0ba\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *11
            - &150 {slot: A, statement: *93, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *10
            - *15
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default cf1fbf64cdca094f6da\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'cf1fbf64cdca094f6da748afc40cb268', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *45
            - *94
            - *45
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d628e32d586df963a3a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd628e32d586df963a3aa25f9445de457', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &109 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a2dc9068931f1d695da\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default d628e32d586df963a3a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'd628e32d586df963a3aa25f9445de457', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default cf1fbf64cdca094f6da\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'cf1fbf64cdca094f6da748afc40cb268', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &95 {Redis: {name: EVALSHA, text: "EVALSHA b5daed25f9a27735532\u2026 1 ledger:default a2dc9068931f1d695da\u2026 1 safe none", arguments: [!bytes 'b5daed25f9a2773553294781b70944385be4ed3f', [49], !bytes 'ledger:default', !bytes 'a2dc9068931f1d695daf6a65029544e2@9e52c72c', [49], !bytes 'safe', !bytes 'none', !bytes 'mutex'], keys: [[EVALSHA, !bytes 'ledger:default']], script_hash: b5daed25f9a2773553294781b70944385be4ed3f, parts: ["b5daed25f9a27735532\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &110 {slot: A, statement: *95, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 7}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Ended: A}]
            trace:
            - [&151 {id: {actor: A, label: 3465950469, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
            - *96
            - [{id: {actor: A, label: 3465950469, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
            - [*58, 3]
            - [*59, 4]
            - [*60, 5]
            - [*61, 6]
            - &117 [*97, 8]
            - &118 [*98, 9]
            - &119 [*99, 10]
            - &120 [*100, 11]
            - [*101, 12]
            - [*102, 13]
            - [&111 {id: *103, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [&112 {id: *104, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [&113 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*105, 16]
            - &152 [*106, 17]
            - &153 [&114 {id: {actor: A, label: 1011334100, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 18]
            - [{id: {actor: A, label: 1011334100, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 19]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":414.544,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"55703991b08f8903719ab65c66517c4f\",\"retries\":0,\"wait_ms\":248.036,\"hold_ms\":51.804,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":210.395,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"6e7eb94dbc63f1ca3a07ff4063f6771b\",\"retries\":0,\"wait_ms\":29.0,\"hold_ms\":97.583,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832843.6317666, length: 0.4807896614074707}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &115 [*107, {key: [0, !bytes 'ledger:default'], old: *14, new: {generation: a2dc9068931f1d695daf6a65029544e2@9e52c72c, initial: "1", 'lost:safe': "0", sold: "2"}, has_ttl: false}]
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *108
            fault: null
            steps:
            - *11
            - *10
            - *15
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 8db544d7a0a7bd1b3ba\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8db544d7a0a7bd1b3ba88e2e10a2ce81", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *45
            - *94
            - *45
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 2cd89b89e498de423e0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2cd89b89e498de423e0aa094c5b477e0", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *109
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2cd89b89e498de423e0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2cd89b89e498de423e0aa094c5b477e0", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8db544d7a0a7bd1b3ba\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8db544d7a0a7bd1b3ba88e2e10a2ce81", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *110
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 5}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: A}]
            trace:
            - *46
            - *47
            - *48
            - *49
            - *50
            - [*97, 6]
            - [*98, 7]
            - [*99, 8]
            - [*100, 9]
            - [*101, 10]
            - [*102, 11]
            - [*111, 12]
            - [*112, 13]
            - [*113, 5]
            - &124 [*105, 14]
            - &125 [*106, 15]
            - &126 [*114, 16]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":576.954,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"89f027bc51580fe35b804ee109d5c02f\",\"retries\":0,\"wait_ms\":414.274,\"hold_ms\":34.677,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":310.61,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"072742aff0be1e0502c94cf3adfdc495\",\"retries\":0,\"wait_ms\":94.895,\"hold_ms\":84.988,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832848.0058796, length: 0.6229169368743896}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *115
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *24, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *11
            - *10
            - *15
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 565560e8da052894e57\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "565560e8da052894e571b2dd47ccc2c5", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 565560e8da052894e57\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "565560e8da052894e571b2dd47ccc2c5", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *20
            - *42
            - *20
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace: &148
            - *46
            - *47
            - *48
            - *49
            - *50
            - *51
            - *116
            - *117
            - *118
            - *119
            - *120
            - [*106, 7]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":232.501,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"1662a64742db10c883a19b9a4713f250\",\"retries\":0,\"wait_ms\":23.695,\"hold_ms\":118.192,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":52.852,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832849.933245, length: 0.3545100688934326}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *30
              expired_keys: []
              ports: *39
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
            - *11
            - *10
            - &122 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *45
            - *94
            - *45
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 351b647419fa2daa8d1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "351b647419fa2daa8d14be285f083e21", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *109
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 351b647419fa2daa8d1\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "351b647419fa2daa8d14be285f083e21", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &121 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *121
            - *122
            - *121
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *46
            - *47
            - [*97, 3]
            - [*98, 4]
            - [*99, 5]
            - [*100, 6]
            - [*101, 7]
            - [*102, 8]
            - [*111, 9]
            - [*112, 10]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&123 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: {actor: A, label: 1898416857, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: {actor: A, label: 2135787052, occurrence: 4}, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25937,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":507.464,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":264.66,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"a63df334924293a2ff3dca2f9a9f7c9e\",\"retries\":0,\"wait_ms\":56.353,\"hold_ms\":103.607,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832850.3908093, length: 0.5269932746887207}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *30
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *11
            - *10
            - *15
            - *10
            - *11
            - *41
            - *45
            - *94
            - *45
            - *41
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8ed327f2e558a9f476c\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8ed327f2e558a9f476cb2f6c07d0ebc1", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *109
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8ed327f2e558a9f476c\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8ed327f2e558a9f476cb2f6c07d0ebc1", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 4ce8ff03758680bdf0d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "4ce8ff03758680bdf0d736ac12a0be2a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 4ce8ff03758680bdf0d\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "4ce8ff03758680bdf0d736ac12a0be2a", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *110
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 4}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: A}]
            trace:
            - *46
            - *47
            - *48
            - *49
            - [*97, 5]
            - [*98, 6]
            - [*99, 7]
            - [*100, 8]
            - [*101, 9]
            - [*102, 10]
            - [*111, 11]
            - [*112, 12]
            - [*123, 4]
            - [*113, 13]
            - *124
            - *125
            - *126
            reached: 1
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":202.25,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"9fa7b0266ae88205b59800b06c2b7b32\",\"retries\":0,\"wait_ms\":158.934,\"hold_ms\":9.626,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":111.616,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"b66dccab6a3b8fc68b349411a8069a92\",\"retries\":0,\"wait_ms\":28.42,\"hold_ms\":37.049,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832851.9493613, length: 0.33154892921447754}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *115
              expired_keys: []
              ports: *39
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 2, {window_end: null, sources: &158 {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
    locks:
    - operations: *127
      baseline:
        serial: *128
        order_varies: false
        entries:
        - *129
        - *130
        - *131
        - *132
        - *133
        - *134
        - Reference:
            plan: *40
            fault: null
            steps:
            - *11
            - *10
            - *15
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 60787143c4a6e20f196\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "60787143c4a6e20f196e117145a3bbea", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 60787143c4a6e20f196\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "60787143c4a6e20f196e117145a3bbea", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *20
            - *42
            - *20
            events: *43
            trace: *44
            reached: 0
            exchanges:
            - slot: A
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":222.691,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"88369a18ab70a666ac53abb391216970\",\"retries\":0,\"wait_ms\":24.455,\"hold_ms\":75.344,\"fencing_token\":null,\"ttl_violated\":false}\n"
            - slot: B
              request: GET /purchase?lock=safe&mistake=read-before-lock
              status: 200
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":64.154,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
            endings: *38
            logs: {}
            state:
              clock: {start: 1798832857.955147, length: 0.33474159240722656}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *30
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
          - trial: {plan: *40, conditions: &135 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default be7b4f3071109ce46c9\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'be7b4f3071109ce46c908e446f054952', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default be7b4f3071109ce46c9\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'be7b4f3071109ce46c908e446f054952', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *20
                - *42
                - *20
                events: *43
                trace: *44
                reached: 0
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":319.996,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"cb51555692aecff4b484e36d274a04a8\",\"retries\":0,\"wait_ms\":72.009,\"hold_ms\":84.343,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":133.994,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832853.2954218, length: 0.5459585189819336}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4993}]], [[{Expiring: 9981}], [{Expiring: 9964}]], [[{Expiring: 9952}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *136, conditions: *135, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default c92ee65ceebe8729e0a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'c92ee65ceebe8729e0a1666c015d1eec', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 3f99973a96dc46c9038\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "3f99973a96dc46c9038da2b96d25b1c7", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default c92ee65ceebe8729e0a\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'c92ee65ceebe8729e0a1666c015d1eec', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *137
                trace: *138
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1304.049,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"10f619e276e57db390cfcabad7ed520c\",\"retries\":0,\"wait_ms\":165.659,\"hold_ms\":813.932,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":-1,\"duration_ms\":535.592,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":191.635,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832854.1530209, length: 1.3447911739349365}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4986}]], [[{Expiring: 9939}], [{Expiring: 9890}]], [[{Expiring: 9835}], [{Expiring: 9805}]], [[{Expiring: 9796}], [{Expiring: 9750}]], [[{Expiring: 9703}], [{Expiring: 9659}]], [[{Expiring: 9576}], [{Expiring: 9549}]], [[{Expiring: 9495}], [{Expiring: 9464}]], [[{Expiring: 9378}], [{Expiring: 9298}]], [[{Expiring: 9234}], [Absent]]]
            has_references: false
          - trial: {plan: *136, conditions: &146 {keys: [[0, !bytes 'lock:default']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ea87fbd119e02528b5f\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ea87fbd119e02528b5f9a3d1fdd8c65d', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 1285316b0623488e8c1\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "1285316b0623488e8c1abe4851941a8c", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *109
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 1285316b0623488e8c1\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "1285316b0623488e8c1abe4851941a8c", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ea87fbd119e02528b5f\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ea87fbd119e02528b5f9a3d1fdd8c65d', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *110
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 6}, {Answered: 15}, {Answered: 16}, {Ended: A}]
                trace:
                - *46
                - *47
                - *48
                - *49
                - *50
                - *51
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - [*111, 13]
                - [*112, 14]
                - *145
                - *125
                - *126
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":414.743,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"e801bba70a10ec1e3824f5a09b682de1\",\"retries\":0,\"wait_ms\":33.969,\"hold_ms\":310.703,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":139.789,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"ac984be5a48119a501b8727727875954\",\"retries\":0,\"wait_ms\":30.832,\"hold_ms\":39.263,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832855.5741844, length: 0.5294473171234131}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *115
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *146
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 5000}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4994}]], [[{Expiring: 9980}], [{Expiring: 9979}]], [[{Expiring: 9968}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &147 {order: [A, B], pauses: [*28, *103], swaps_workers: false}, conditions: *146, is_replay: false}
            run:
              Ok:
                plan: *147
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 94211eb3847256636fe\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "94211eb3847256636fe63b5a76811caf", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 94211eb3847256636fe\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "94211eb3847256636fe63b5a76811caf", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *41
                - *20
                - *42
                - *20
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 7}, {Ended: A}]
                trace: *148
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":446.872,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"b157eb0d68095ddefd669b73cf736c7f\",\"retries\":0,\"wait_ms\":63.789,\"hold_ms\":259.831,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":0,\"stock_after\":0,\"duration_ms\":134.725,\"error\":\"Insufficient stock\",\"outcome\":\"sold_out\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":0.0,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832856.1801224, length: 0.4667520523071289}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *146
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9977}], [{Expiring: 9956}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &149 {order: [A, B], pauses: [*27, *103], swaps_workers: false}, conditions: *146, is_replay: false}
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default ba3122924f4d714ce42\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'ba3122924f4d714ce42249ec4f8e7f74', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 8ac4131f56327b971d4\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "8ac4131f56327b971d4f2f0491753f3d", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *109
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default ba3122924f4d714ce42\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'ba3122924f4d714ce42249ec4f8e7f74', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 8ac4131f56327b971d4\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "8ac4131f56327b971d4f2f0491753f3d", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *95, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: safe 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Paused: 13}, {Answered: 6}, {Answered: 14}, {Ended: A}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Ended: B}]
                trace:
                - *46
                - *47
                - *48
                - *49
                - *50
                - *51
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 14]
                - [{id: *103, position: 1, pauses_before: 2, is_uncontended: true}, 13]
                - [{id: *104, position: 1, pauses_before: 2, is_uncontended: true}, 15]
                - [{id: {actor: B, label: 1011334100, occurrence: 0}, position: 1, pauses_before: 2, is_uncontended: true}, 16]
                reached: 2
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":649.819,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"4d84b04c620ddec5fc1505ca956ad46f\",\"retries\":0,\"wait_ms\":93.368,\"hold_ms\":294.291,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":382.776,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"b363c2a6a9c09c050344ad192fe3a298\",\"retries\":0,\"wait_ms\":71.402,\"hold_ms\":202.667,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832856.8209965, length: 0.8347797393798828}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *115
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *146
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4998}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9978}], [{Expiring: 9977}]], [[{Expiring: 9959}], [{Expiring: 9941}]], [[{Expiring: 9884}], [{Expiring: 9848}]], [[{Expiring: 9818}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *136, conditions: *146, is_replay: true}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *150
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default e4e32edaa4424879cd5\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'e4e32edaa4424879cd590ccad66607d8', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: *93, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default da0f946be97b52fc998\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'da0f946be97b52fc998c3383d0c0fa21', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *109
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default da0f946be97b52fc998\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'da0f946be97b52fc998c3383d0c0fa21', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default e4e32edaa4424879cd5\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'e4e32edaa4424879cd590ccad66607d8', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *110
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}, {Answered: 7}, {Answered: 17}, {Answered: 18}, {Ended: A}]
                trace:
                - *46
                - *47
                - *48
                - *49
                - [*151, 4]
                - *72
                - *73
                - [{id: {actor: B, label: 3465950469, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [*97, 9]
                - [*98, 10]
                - [*99, 11]
                - [*100, 12]
                - [*101, 13]
                - [*102, 14]
                - [*111, 15]
                - [*112, 16]
                - [*105, 7]
                - *152
                - *153
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1402.034,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"99d2ea341fb261750ae7b490ce0ac3ad\",\"retries\":0,\"wait_ms\":112.522,\"hold_ms\":1024.99,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25963,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":654.304,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"4f5f8cea0f2776965a576ff4ef60de9b\",\"retries\":0,\"wait_ms\":92.316,\"hold_ms\":150.629,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832858.6208115, length: 1.5363037586212158}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *115
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *146
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4979}]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4989}]], [[{Expiring: 9954}], [{Expiring: 9947}]], [[{Expiring: 9912}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *136, conditions: &154 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default bfbfa27e08623d90892\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'bfbfa27e08623d908925270fab7dc3fa', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 06e7bfdcd139555bc79\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "06e7bfdcd139555bc79a577e5164680a", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default bfbfa27e08623d90892\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'bfbfa27e08623d908925270fab7dc3fa', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *137
                trace: *138
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1285.343,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"5bd311591c95d6cd1fdb49d53ea378d1\",\"retries\":0,\"wait_ms\":145.005,\"hold_ms\":936.736,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":false,\"process_id\":25963,\"lock_acquired\":false,\"stock_before\":1,\"stock_after\":-1,\"duration_ms\":740.76,\"error\":\"Failed to acquire lock\",\"outcome\":\"busy\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":null,\"retries\":0,\"wait_ms\":343.833,\"hold_ms\":0.0,\"fencing_token\":null,\"ttl_violated\":false}\n"
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798832860.993963, length: 1.3910789489746094}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *154
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4984}]], [[{Expiring: 9925}], [{Expiring: 9912}]], [[{Expiring: 9869}], [{Expiring: 9792}]], [[{Expiring: 9769}], [{Expiring: 9735}]], [[{Expiring: 9691}], [{Expiring: 9580}]], [[{Expiring: 9533}], [{Expiring: 9477}]], [[{Expiring: 15971}], [{Expiring: 15860}]], [[{Expiring: 15802}], [{Expiring: 15772}]], [[{Expiring: 15716}], [Absent]]]
            has_references: false
          - trial: {plan: *136, conditions: &155 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default 2b4743094ddbaad9df0\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "2b4743094ddbaad9df0c44a8d317e7e5", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default 3a4ca6688342a59360d\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes "3a4ca6688342a59360d77d9c1d863ae6", [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default 2b4743094ddbaad9df0\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes "2b4743094ddbaad9df0c44a8d317e7e5", !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *137
                trace: *138
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":1419.63,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"826f74d4422b190620a0e84f82e42607\",\"retries\":0,\"wait_ms\":365.191,\"hold_ms\":593.505,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:internal\",\"title\":\"Internal error\",\"status\":500,\"detail\":\"at the acquire step, redis rejected the command: \\\"REJECTED\\\": locklab_source_probe\",\"outcome\":\"error\"}\n"
                endings: &156 {A: *29, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
                logs:
                  B: "2027-01-01T19:47:43.744385Z  WARN locklab_shop::order::log: purchase failed lock=\"safe\" mistake=\"read-before-lock\" product=default outcome=\"error\" reason=at the acquire step, redis rejected the command: \"REJECTED\": locklab_source_probe order_id=\"3dbaafdd81612987ac22133c77877a9a\" duration_ms=302.208 wait_ms=125.46 work_ms=0.0 hold_ms=0.0 retries=0\n"
                state:
                  clock: {start: 1798832862.6102777, length: 1.620790719985962}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *155
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9957}], [{Expiring: 9944}]], [[{Expiring: 9910}], [{Expiring: 9910}]], [[{Expiring: 9888}], [{Expiring: 9834}]], [[{Expiring: 9827}], [{Expiring: 9826}]], [[{Expiring: 9796}], [{Expiring: 9784}]], [[{Expiring: 15959}], [{Expiring: 15959}]], [[{Expiring: 15807}], [{Expiring: 15788}]], [[{Expiring: 15748}], [Absent]]]
            has_references: false
          - trial: {plan: *136, conditions: &157 {keys: [[0, !bytes 'lock:default']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *11
                - *10
                - *15
                - *10
                - *11
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:default de918f9c75275ed8a35\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'de918f9c75275ed8a35573385034fb18', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *41
                - *45
                - *94
                - *45
                - *41
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:default d93c338f0fb2156412a\u2026 NX PX 5000", arguments: [!bytes 'lock:default', !bytes 'd93c338f0fb2156412a22186245ddd62', [78, 88], [80, 88], !bytes "5000"], keys: [[SET, !bytes 'lock:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 33f5ecc5f388122a507\u2026 1 lock:default de918f9c75275ed8a35\u2026 released:default", arguments: [!bytes "33f5ecc5f388122a50720829eb2e69a3827e617c", [49], !bytes 'lock:default', !bytes 'de918f9c75275ed8a35573385034fb18', !bytes 'released:default'], keys: [[EVALSHA, !bytes 'lock:default']], script_hash: "33f5ecc5f388122a50720829eb2e69a3827e617c", parts: ["33f5ecc5f388122a507\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *137
                trace: *138
                reached: 1
                exchanges:
                - slot: A
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 200
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"success\":true,\"process_id\":25937,\"lock_acquired\":true,\"stock_before\":1,\"stock_after\":0,\"duration_ms\":991.707,\"error\":null,\"outcome\":\"sold\",\"lock\":\"safe\",\"mistake\":\"read-before-lock\",\"order_id\":\"b78168b8f8da7974b38054f7fecb97e9\",\"retries\":0,\"wait_ms\":154.518,\"hold_ms\":623.825,\"fencing_token\":null,\"ttl_violated\":false}\n"
                - slot: B
                  request: GET /purchase?lock=safe&mistake=read-before-lock
                  status: 503
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "{\"type\":\"urn:locklab:problem:unavailable\",\"title\":\"Backend unavailable\",\"status\":503,\"detail\":\"at the acquire step, redis did not reply, so the outcome is unknown: broken pipe\",\"outcome\":\"unavailable\"}\n"
                endings: *156
                logs: {}
                state:
                  clock: {start: 1798832864.5085454, length: 1.0739026069641113}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *30
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *157
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 4979}]], [[{Expiring: 9905}], [{Expiring: 9894}]], [[{Expiring: 9868}], [{Expiring: 9859}]], [[{Expiring: 9851}], [{Expiring: 9838}]], [[{Expiring: 9832}], [{Expiring: 9797}]], [[{Expiring: 9757}], [{Expiring: 9754}]], [[{Expiring: 15967}], [{Expiring: 15959}]], [[{Expiring: 15907}], [{Expiring: 15838}]], [[{Expiring: 15767}], [Absent]]]
            has_references: false
        sources: {"0": *158, "2": *158}
        failure: null
  unchecked: []
  independent: []
  aborted: null
