Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_lock_script], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_lock_script"
    headers: [[host, !bytes "127.0.0.1:18255"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 91705201db93f2d5499\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "91705201db93f2d5499b46a0348d327f"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &1 {slot: A, statement: &3 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Redis: {name: SET, text: SET balance 1, arguments: [!bytes 'balance', [49]], keys: [[SET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 91705201db93f2d5499\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "91705201db93f2d5499b46a0348d327f"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 1903897349, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &6 {actor: A, label: 3978356162, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &7 {actor: A, label: 415431263, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /broken_lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":true}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &54 [{key: [0, !bytes 'balance'], old: null, new: "1", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /broken_lock_script, POST /broken_lock_script], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 75f4a96eeb8a7eab4f2\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "75f4a96eeb8a7eab4f2b5e993c90fed3"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - *2
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 75f4a96eeb8a7eab4f2\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "75f4a96eeb8a7eab4f2b5e993c90fed3"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 00edbd6b2c418feef04\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "00edbd6b2c418feef049fef45394bb98"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &11 {Redis: {name: SET, text: SET balance 2, arguments: [!bytes 'balance', [50]], keys: [[SET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 00edbd6b2c418feef04\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "00edbd6b2c418feef049fef45394bb98"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &32
        - &34 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [&35 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [&36 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: &12 {actor: B, label: 1903897349, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &13 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &40 [{id: &14 {actor: B, label: 3978356162, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &41 [{id: &15 {actor: B, label: 415431263, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &33 [*8, &16 {slot: B, request: POST /broken_lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":true}"}]
        endings: &17 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798776572.4730663, length: 0.018895387649536133}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &18 [{key: [0, !bytes 'balance'], old: null, new: "2", has_ttl: false}]
          expired_keys: []
          ports: &19 [22723, 22927, 28007, 29997, 33179, 33569, 33675, 36071, 36233, 36351, 37577, 38249, 39397, 39523, 39845, 41175, 41439, 43457, 44139, 45631, 45881, 46323]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 0f27aa926ac01883477\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "0f27aa926ac0188347728d9c72244f34"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 0f27aa926ac01883477\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "0f27aa926ac0188347728d9c72244f34"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 36f5e825ed8c71c6e54\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "36f5e825ed8c71c6e54cc829258b99f5"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 36f5e825ed8c71c6e54\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "36f5e825ed8c71c6e54cc829258b99f5"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &26
        - &44 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&45 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&46 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&48 {id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &49 [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &50 [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &51 [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [*16, *8]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798776572.4981623, length: 0.017153501510620117}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 91accdb2986d7af481d\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "91accdb2986d7af481d298e81a277108"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 91accdb2986d7af481d\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "91accdb2986d7af481d298e81a277108"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 51f99aa4533a2241b03\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "51f99aa4533a2241b03f798da9c99748"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          - *24
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 51f99aa4533a2241b03\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "51f99aa4533a2241b03f798da9c99748"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776572.5586536, length: 0.02252364158630371}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock bc06794b9d35e66c8e8\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'bc06794b9d35e66c8e809809832accf6'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *2
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock bc06794b9d35e66c8e8\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'bc06794b9d35e66c8e809809832accf6'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 48aa829e81744294070\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "48aa829e81744294070f73f3078499c1"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 48aa829e81744294070\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "48aa829e81744294070f73f3078499c1"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776572.590048, length: 0.018288373947143555}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e80ac5f8140e63bf39b\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'e80ac5f8140e63bf39b0dd3d2715c45d'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *2
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e80ac5f8140e63bf39b\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'e80ac5f8140e63bf39b0dd3d2715c45d'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock db8fca1294c82ea0dc0\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'db8fca1294c82ea0dc007e7df98c9944'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock db8fca1294c82ea0dc0\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'db8fca1294c82ea0dc007e7df98c9944'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776573.6141424, length: 0.026236534118652344}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c94184615d7d83f219b\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'c94184615d7d83f219b15bfd207ffd5c'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c94184615d7d83f219b\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'c94184615d7d83f219b15bfd207ffd5c'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 108c23a4b9c5da5de1f\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "108c23a4b9c5da5de1ff5b6abb9e6658"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          - *24
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 108c23a4b9c5da5de1f\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "108c23a4b9c5da5de1ff5b6abb9e6658"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776573.651549, length: 0.029294967651367188}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a52b34f27e62125a9a3\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'a52b34f27e62125a9a3f4891f98bcf67'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 6795a2f971c32b79cc7\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "6795a2f971c32b79cc7dc8b70aae499c"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *2
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a52b34f27e62125a9a3\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'a52b34f27e62125a9a3f4891f98bcf67'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 6795a2f971c32b79cc7\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "6795a2f971c32b79cc7dc8b70aae499c"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &42 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace: &43
          - *34
          - [*35, 2]
          - [*36, 3]
          - [*37, 4]
          - [*38, 1]
          - *39
          - *40
          - *41
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776573.6909058, length: 0.02063751220703125}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock eb922b4f33d9e7d57e3\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'eb922b4f33d9e7d57e33fed5f585b51a'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *2
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock eb922b4f33d9e7d57e3\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'eb922b4f33d9e7d57e33fed5f585b51a'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 88e86919e102275f637\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "88e86919e102275f6373780fb6e05400"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 88e86919e102275f637\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "88e86919e102275f6373780fb6e05400"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776573.7192378, length: 1.1339147090911865}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8afd7f598620fc365b7\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "8afd7f598620fc365b7a8b205efa4180"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 39b418d8f143e84cd03\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "39b418d8f143e84cd03ddafeedf0a032"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *2
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8afd7f598620fc365b7\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "8afd7f598620fc365b7a8b205efa4180"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 39b418d8f143e84cd03\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "39b418d8f143e84cd03ddafeedf0a032"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *42
          trace: *43
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776574.8775544, length: 0.049668073654174805}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock fd8eae7f396f7020517\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'fd8eae7f396f70205173bd003da37b6d'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 74e813c8657b0b5b558\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "74e813c8657b0b5b55885835feb6a595"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock fd8eae7f396f7020517\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'fd8eae7f396f70205173bd003da37b6d'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          - *24
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 74e813c8657b0b5b558\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "74e813c8657b0b5b55885835feb6a595"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *44
          - [*45, 2]
          - [*46, 3]
          - [*47, 4]
          - [*48, 1]
          - *49
          - *50
          - *51
          reached: 0
          exchanges: *27
          endings: *17
          logs: {}
          state:
            clock: {start: 1798776574.9523654, length: 0.04144287109375}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &55 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 68864ce3b2a3f305766\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "68864ce3b2a3f30576680dc4bcb239b4"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *2
            - {slot: B, statement: &52 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7847d42c39c2e2de441\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "7847d42c39c2e2de4418520b1b1baa39"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: {Redis: {name: PEXPIRE, text: PEXPIRE lock 0, arguments: [!bytes 'lock', [48]], keys: [[PEXPIRE, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7847d42c39c2e2de441\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "7847d42c39c2e2de4418520b1b1baa39"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 68864ce3b2a3f305766\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "68864ce3b2a3f30576680dc4bcb239b4"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &60 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
            trace: &61
            - *34
            - *53
            - [&65 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&66 {id: {actor: B, label: 2961229720, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&67 {id: {actor: B, label: 1903897349, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&68 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&69 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&70 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&71 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &62 [{slot: A, request: POST /broken_lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":false}"}, *16]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798776572.5269606, length: 0.021094322204589844}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *54
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *55
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c294d8a5a646c02589e\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'c294d8a5a646c02589e5ce10ad31470d'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *2
            - {slot: B, statement: &57 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7327921717cb9ebb492\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "7327921717cb9ebb4922f8b47c36fbeb"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *56
            - {slot: B, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *58
            - *59
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7327921717cb9ebb492\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "7327921717cb9ebb4922f8b47c36fbeb"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c294d8a5a646c02589e\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'c294d8a5a646c02589e5ce10ad31470d'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: *60
            trace: *61
            reached: 1
            exchanges: *62
            endings: *17
            logs: {}
            state:
              clock: {start: 1798776575.0162477, length: 0.08236837387084961}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *54
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7d299544d454e4c74f6\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "7d299544d454e4c74f67c902863115ff"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *2
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7d299544d454e4c74f6\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "7d299544d454e4c74f67c902863115ff"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &63 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock aca2c661f013b53b492\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'aca2c661f013b53b492210e3efcc056d'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *56
            - {slot: B, statement: *63, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock aca2c661f013b53b492\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'aca2c661f013b53b492210e3efcc056d'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *34
            - *53
            - *64
            - [*65, 4]
            - [*66, 5]
            - [*67, 6]
            - [*68, 7]
            - [*69, 8]
            - [*70, 9]
            - [*71, 3]
            reached: 1
            exchanges: *62
            endings: *17
            logs: {}
            state:
              clock: {start: 1798776575.3286815, length: 0.08030128479003906}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, &72 [{file: server.py, line: 169, function: broken_lock_script, is_package: false}]], [*6, *72]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
