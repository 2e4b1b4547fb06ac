Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /lock_script], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/lock_script"
    headers: [[host, !bytes "127.0.0.1:16968"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a439b1e0b45f57ebf36\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'a439b1e0b45f57ebf3632565926c5152'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &1 {slot: A, statement: &2 {Redis: {name: RPUSH, text: RPUSH orders ann, arguments: [!bytes 'orders', !bytes 'ann'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a439b1e0b45f57ebf36\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'a439b1e0b45f57ebf3632565926c5152'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &3 {actor: A, label: 1903897349, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &4 {actor: A, label: 2298597769, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &5 {actor: A, label: 415431263, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":true}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: [{key: [0, !bytes 'orders'], old: null, new: [ann], has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /lock_script, POST /lock_script], false]
    progress: {coverage: {run: [2, 6], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8aa099e2af952e7b179\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "8aa099e2af952e7b179b50d8614041cd"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8aa099e2af952e7b179\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "8aa099e2af952e7b179b50d8614041cd"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8eec390b40889abb20b\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "8eec390b40889abb20b27c7a424349a0"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8eec390b40889abb20b\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "8eec390b40889abb20b27c7a424349a0"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &16 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: B, label: 1903897349, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &9 {actor: B, label: 2298597769, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 415431263, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [*6, &11 {slot: B, request: POST /lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":true}"}]
        endings: &12 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798777625.6649857, length: 0.02460336685180664}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &13 [{key: [0, !bytes 'orders'], old: null, new: [ann, ann], has_ttl: false}]
          expired_keys: []
          ports: &14 [12926, 24540, 24818, 25108, 33215, 33779, 34161, 34655, 34777, 34813, 37141, 37889, 38067, 41139, 41597, 42333, 44283, 44353, 45315, 45795, 46323, 46601]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c989b7f9f5a000bce31\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'c989b7f9f5a000bce314f07fded7c083'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c989b7f9f5a000bce31\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'c989b7f9f5a000bce314f07fded7c083'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 56c19178d7ac63e120b\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "56c19178d7ac63e120b3f792e3a75c3d"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 56c19178d7ac63e120b\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "56c19178d7ac63e120b3f792e3a75c3d"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*11, *6]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798777625.696, length: 0.020892620086669922}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2dc9177a7ff0624dbe5\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "2dc9177a7ff0624dbe56f752db5d089d"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &15 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 84fdf8215adc83bac01\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "84fdf8215adc83bac016de47dec6142a"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &18 {Redis: {name: PEXPIRE, text: PEXPIRE lock 0, arguments: [!bytes 'lock', [48]], keys: [[PEXPIRE, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 84fdf8215adc83bac01\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "84fdf8215adc83bac016de47dec6142a"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2dc9177a7ff0624dbe5\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "2dc9177a7ff0624dbe56f752db5d089d"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *16
            - &21 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: &17 {actor: B, label: 2961229720, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: &22 {actor: B, label: 1903897349, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /lock_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"released\":false}"}, *11]
            endings: *12
            logs: {}
            state:
              clock: {start: 1798777625.726482, length: 0.021717071533203125}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4, *17], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a3c2b565c036477bf31\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes 'a3c2b565c036477bf319c1e790450807'], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - {slot: B, statement: &19 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 96166a9847ab91ea091\u2026", arguments: [!bytes 'return redis.call(''SET'', KEYS[1], ARGV[1], ''NX'', ''EX'', 600)', [49], !bytes 'lock', !bytes "96166a9847ab91ea091a10fe75c6d60a"], keys: [[EVAL, !bytes 'lock']], script_hash: b7f0a71e05b55b01d384853cb9070b22d1208350, parts: ["270b743150cc0abf"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a3c2b565c036477bf31\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes 'a3c2b565c036477bf319c1e790450807'], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 96166a9847ab91ea091\u2026", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) == ARGV[1] and redis.call(''DEL'', KEYS[1])', [49], !bytes 'lock', !bytes "96166a9847ab91ea091a10fe75c6d60a"], keys: [[EVAL, !bytes 'lock']], script_hash: ddb574ff0b55c90881836f3620d3ae685f21b67f, parts: [dbd8f9d4a91f9f72]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *16
            - *21
            - [{id: *4, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *5, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *22, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *23
            endings: *12
            logs: {}
            state:
              clock: {start: 1798777625.7888598, length: 0.016605615615844727}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
