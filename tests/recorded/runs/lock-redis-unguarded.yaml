Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &23
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock d23e9ea7f6884299898\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd23e9ea7f6884299898bb90b4610b603', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &2 {Redis: {name: INCRBY, text: INCRBY sold 1, arguments: [!bytes 'sold', [49]], keys: [[INCRBY, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d23e9ea7f6884299898\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd23e9ea7f6884299898bb90b4610b603'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock f3d05f69900a40408c5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f3d05f69900a40408c5ea6a213f0af1e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f3d05f69900a40408c5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f3d05f69900a40408c5ea6a213f0af1e'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &18
        - &21 [&47 {id: &6 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &22 [&48 {id: &7 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&60 {id: &20 {actor: A, label: 3251250573, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &3 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &4 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 1181626428, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &19 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793702.9591804, length: 5.098279714584351}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &12 [19707, 24017, 25632, 29130, 33817, 34089, 34141, 34623, 35113, 36793, 38879, 38991, 39669, 40711, 40791, 42139, 43475, 43497, 45407, 45575, 46005, 46285]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9d169ff084d342ce944\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9d169ff084d342ce944458f0f0a32083", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 9d169ff084d342ce944\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9d169ff084d342ce944458f0f0a32083"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 94996993349b4da4b91\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "94996993349b4da4b9164523f1d7525b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 94996993349b4da4b91\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "94996993349b4da4b9164523f1d7525b"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &30 {actor: B, label: 3251250573, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &33 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798793708.0845141, length: 4.852595806121826}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 788e9ee1f02d450aad9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "788e9ee1f02d450aad9265f81b780831", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - *15
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 788e9ee1f02d450aad9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "788e9ee1f02d450aad9265f81b780831"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 556b0caefcbb4cbf99c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "556b0caefcbb4cbf99c6afc31c6f7c76", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 556b0caefcbb4cbf99c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "556b0caefcbb4cbf99c6afc31c6f7c76"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798793698.4647548, length: 4.397960901260376}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock fa7ffd688e1a4c809f3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'fa7ffd688e1a4c809f3c72c3a25790ff', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 24f1e42d81f7455d8f1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "24f1e42d81f7455d8f1e56ed4357cc6e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock fa7ffd688e1a4c809f3\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'fa7ffd688e1a4c809f3c72c3a25790ff'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &44
            - *21
            - *22
            - &38 [&26 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &42 [&27 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &28 [&32 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793712.9958653, length: 3.5938284397125244}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[lease-expired, 0, {window_end: null, sources: &62 {was_tried: true, traces: [[*20, [{file: redis_shop.py, line: 22, function: sell, is_package: false}, {file: redis_shop.py, line: 28, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *23
        order_varies: false
        entries:
        - Reference:
            plan: *13
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8f165fb8f1a140b485e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8f165fb8f1a140b485e5f50d3c8948aa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 8f165fb8f1a140b485e\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "8f165fb8f1a140b485e5f50d3c8948aa"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock ca8215d3e6d042a68e5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ca8215d3e6d042a68e57fc143163ca12', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ca8215d3e6d042a68e5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ca8215d3e6d042a68e57fc143163ca12'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *17
            trace: *18
            reached: 0
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793736.3597696, length: 6.72830605506897}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          runs:
          - trial: {plan: *13, conditions: &24 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *13
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6db162ee6b08438caac\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6db162ee6b08438caacce06c5486f37e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 6db162ee6b08438caac\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "6db162ee6b08438caacce06c5486f37e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 90b1213a1fe44f50a58\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "90b1213a1fe44f50a58c733f687baf52", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 90b1213a1fe44f50a58\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "90b1213a1fe44f50a58c733f687baf52"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *17
                trace: *18
                reached: 0
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798793716.6492784, length: 5.1470465660095215}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *11
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *24
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89991}], [{Expiring: 89990}]], [[{Expiring: 89981}], [{Expiring: 89967}]], [[{Expiring: 89964}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89980}], [{Expiring: 89979}]], [[{Expiring: 89952}], [Absent]]]
            has_references: false
          - trial: {plan: &25 {order: [A, B], pauses: [*7], swaps_workers: false}, conditions: *24, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 66d4c272ece64034855\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "66d4c272ece64034855967f074e07bc9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 59bac94ac1c34f5089a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "59bac94ac1c34f5089a125b0c571e3c4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 66d4c272ece64034855\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "66d4c272ece64034855967f074e07bc9"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *21
                - &29 [*26, 2]
                - &31 [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - &52 [*27, 3]
                - *28
                reached: 1
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798793721.832071, length: 3.852748155593872}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *11
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *24
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89971}], [{Expiring: 89930}]], [[{Expiring: 89435}], [{Expiring: 89429}]], [[{Expiring: 89407}], [{Expiring: 89370}]], [[{Expiring: 89348}], [Absent]]]
            has_references: false
          - trial: {plan: *25, conditions: &34 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6f5e99ba90df4554a05\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6f5e99ba90df4554a05189275b3feb5f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c18e64b5d198464382f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c18e64b5d198464382f09746f6a118ed', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c18e64b5d198464382f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c18e64b5d198464382f09746f6a118ed'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 6f5e99ba90df4554a05\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "6f5e99ba90df4554a05189275b3feb5f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
                trace:
                - *21
                - *29
                - [&39 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&40 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&41 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *31
                - [*32, 6]
                reached: 1
                exchanges: []
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798793725.7283354, length: 5.020202159881592}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *11
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *34
                  states: [[[Absent], [{Expiring: 89998}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89977}], [{Expiring: 89976}]], [[{Expiring: 89965}], [{Expiring: 89947}]], [[{Expiring: 89923}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *35, conditions: *34, is_replay: false}
            run:
              Ok:
                plan: *35
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 392f4fef163a4a569fb\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "392f4fef163a4a569fb9e3f97496fbdf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 427b2e9bb4fc4268bed\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "427b2e9bb4fc4268bed7a446faa5177e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 427b2e9bb4fc4268bed\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "427b2e9bb4fc4268bed7a446faa5177e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 392f4fef163a4a569fb\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "392f4fef163a4a569fb9e3f97496fbdf"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *21
                - *22
                - *38
                - &49 [*39, 4]
                - &50 [*40, 5]
                - &51 [*41, 6]
                - *42
                - &53 [*32, 7]
                reached: 1
                exchanges: []
                endings: &54 {A: *10, B: *10}
                logs: {}
                state:
                  clock: {start: 1798793730.8500016, length: 5.426305532455444}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &55 [{key: [0, !bytes 'sold'], old: null, new: "2", has_ttl: false}]
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *34
                  states: [[[Absent], [{Expiring: 89981}]], [[{Expiring: 89970}], [{Expiring: 89953}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89977}], [{Expiring: 89972}]], [[{Expiring: 89949}], [{Expiring: 89922}]], [[{Expiring: 89847}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *35, conditions: *24, is_replay: false}
            run:
              Ok:
                plan: *35
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 30d761c2d0384e5a8db\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "30d761c2d0384e5a8db0bb8964097e0c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock f0383c2b2bc84f66934\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f0383c2b2bc84f66934dbe3ec5470557', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 30d761c2d0384e5a8db\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "30d761c2d0384e5a8db0bb8964097e0c"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *43
                trace: *44
                reached: 1
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798793743.2431, length: 4.9829816818237305}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *11
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *24
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89986}], [{Expiring: 89981}]], [[{Expiring: 89310}], [{Expiring: 89283}]], [[{Expiring: 88425}], [{Expiring: 88424}]], [[{Expiring: 88421}], [Absent]]]
            has_references: false
          - trial: {plan: *35, conditions: *34, is_replay: true}
            run:
              Ok:
                plan: *35
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1607dd7d92364373846\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1607dd7d923643738460398b14ea5921", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 178cb3e388224ddab7d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "178cb3e388224ddab7d56d46abd80446", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &57 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - *46
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1607dd7d92364373846\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1607dd7d923643738460398b14ea5921"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 178cb3e388224ddab7d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "178cb3e388224ddab7d56d46abd80446"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
                trace:
                - &58 [*47, 1]
                - &59 [*48, 2]
                - &61 [*26, 0]
                - *49
                - *50
                - *51
                - *52
                - *53
                reached: 1
                exchanges: []
                endings: *54
                logs: {}
                state:
                  clock: {start: 1798793748.3152833, length: 5.174936056137085}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *55
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *34
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89985}], [{Expiring: 89980}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89989}]], [[{Expiring: 89975}], [{Expiring: 89947}]], [[{Expiring: 89940}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &56 {order: [A, B], pauses: [*8, *4], swaps_workers: false}, conditions: *34, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 62e08e01d7f04b00a2f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "62e08e01d7f04b00a2f6ca0b1e968f92", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 907f9f465f594c429e1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "907f9f465f594c429e12310daa1c4028", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 907f9f465f594c429e1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "907f9f465f594c429e12310daa1c4028"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 62e08e01d7f04b00a2f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "62e08e01d7f04b00a2f6ca0b1e968f92"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 0}, {Paused: 5}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *58
                - *59
                - [*60, 3]
                - *61
                - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798793753.6424003, length: 5.498215436935425}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *11
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *34
                  states: [[[Absent], [{Expiring: 89972}]], [[{Expiring: 89943}], [{Expiring: 89939}]], [[{Expiring: 89909}], [{Expiring: 89891}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89987}], [{Expiring: 89972}]], [[{Expiring: 89013}], [{Expiring: 88991}]], [[{Expiring: 88960}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*6, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}
          "3": *62
        failure: null
  unchecked: []
  independent: []
  aborted: null
