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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 163bf21e92ea4c57a33\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "163bf21e92ea4c57a3364063305c4559", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &2 {Redis: {name: INCRBY, text: INCRBY sold 1, arguments: [!bytes 'sold', [49]], keys: [[INCRBY, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 163bf21e92ea4c57a33\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "163bf21e92ea4c57a3364063305c4559"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock c357b725daec40d99c7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c357b725daec40d99c7fc29a0b26b1d8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c357b725daec40d99c7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c357b725daec40d99c7fc29a0b26b1d8'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &18
        - &21 [&26 {id: &6 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &22 [&44 {id: &7 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &41 [{id: &20 {actor: A, label: 3251250573, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &3 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &4 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 1181626428, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &19 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831734.5586095, length: 3.5368800163269043}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &12 [13396, 15347, 21270, 25680, 33913, 35307, 36341, 36349, 38307, 38543, 38837, 39251, 40097, 41319, 42311, 42673, 43159, 43915, 43993, 45195, 45817, 46697]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 070ba794213747a8a48\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "070ba794213747a8a48e0a8791799880", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 070ba794213747a8a48\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "070ba794213747a8a48e0a8791799880"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock f0cfeb34c6f24c22a51\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f0cfeb34c6f24c22a51710915168f392', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f0cfeb34c6f24c22a51\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f0cfeb34c6f24c22a51710915168f392'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &35 {actor: B, label: 3251250573, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &38 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798831738.1316028, length: 3.2603859901428223}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock ec931917a3ea4e739f9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ec931917a3ea4e739f9162c8bb854fd7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - *15
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ec931917a3ea4e739f9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ec931917a3ea4e739f9162c8bb854fd7'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2f0adebfa23443c79f7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2f0adebfa23443c79f7787b21ff8bdc3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 2f0adebfa23443c79f7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2f0adebfa23443c79f7787b21ff8bdc3"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798831730.0355453, length: 4.50857400894165}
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
            plan: &42 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 4305bfcb7a7445389ff\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4305bfcb7a7445389ff00296ea58faee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock dca0e5289e6242bcb0f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'dca0e5289e6242bcb0f9cb05f4b0f090', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 4305bfcb7a7445389ff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "4305bfcb7a7445389ff00296ea58faee"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &61 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &62
            - *21
            - *22
            - [&27 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&28 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &29 [&37 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831741.4092858, length: 2.0198988914489746}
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
    follow_ups: [[lease-expired, 0, {window_end: null, sources: &64 {was_tried: true, traces: [[*20, [{file: redis_shop.py, line: 22, function: sell, is_package: false}, {file: redis_shop.py, line: 28, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0374240b27714765abf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0374240b27714765abfa7f621acc3528", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 0374240b27714765abf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0374240b27714765abfa7f621acc3528"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock db5777ac165543629ba\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'db5777ac165543629bad88ad1185b1fd', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock db5777ac165543629ba\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'db5777ac165543629bad88ad1185b1fd'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *17
            trace: *18
            reached: 0
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831758.409695, length: 4.027387380599976}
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
          denied: [0]
          runs:
          - trial: {plan: *13, conditions: &24 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *13
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 19e7b2807c9e4dfcbb0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "19e7b2807c9e4dfcbb01690a1e4c535c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 19e7b2807c9e4dfcbb0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "19e7b2807c9e4dfcbb01690a1e4c535c"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1f7112628ebc4b24825\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1f7112628ebc4b24825e5ea36447246b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1f7112628ebc4b24825\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1f7112628ebc4b24825e5ea36447246b"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *17
                trace: *18
                reached: 0
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831743.4972234, length: 3.903820753097534}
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
                  states: [[[Absent], [{Expiring: 89985}]], [[{Expiring: 89976}], [{Expiring: 89976}]], [[{Expiring: 89969}], [{Expiring: 89955}]], [[{Expiring: 89933}], [Absent]], [[Absent], [{Expiring: 89989}]], [[{Expiring: 89985}], [{Expiring: 89983}]], [[{Expiring: 89979}], [Absent]]]
            has_references: false
          - trial: {plan: &25 {order: [A, B], pauses: [*7], swaps_workers: false}, conditions: *24, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock e0026b361d6042bcbbd\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e0026b361d6042bcbbd4627340d88831', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 40502707e5474ffe968\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "40502707e5474ffe9684278272311cca", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &43 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 40502707e5474ffe968\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "40502707e5474ffe9684278272311cca"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - &33 [*26, 1]
                - &34 [*27, 0]
                - &36 [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - &48 [*28, 3]
                - *29
                reached: 1
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831747.441317, length: 2.910820245742798}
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
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89614}], [{Expiring: 89614}]], [[{Expiring: 89606}], [{Expiring: 89595}]], [[{Expiring: 89591}], [Absent]]]
            has_references: false
          - trial: {plan: *25, conditions: &39 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 55a310a93e7944a8811\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "55a310a93e7944a8811b56a8ac15ba02", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock cfad2bd5fbb34cff969\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'cfad2bd5fbb34cff969d1c4396acbb0a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 55a310a93e7944a8811\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "55a310a93e7944a8811b56a8ac15ba02"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock cfad2bd5fbb34cff969\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'cfad2bd5fbb34cff969d1c4396acbb0a'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
                trace:
                - *33
                - *34
                - [&45 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&46 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&47 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *36
                - [*37, 6]
                reached: 1
                exchanges: []
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798831750.3644102, length: 2.377185583114624}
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
                  conditions: *39
                  states: [[[Absent], [{Expiring: 89994}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89989}], [{Expiring: 89958}]], [[{Expiring: 89954}], [{Expiring: 89952}]], [[{Expiring: 89943}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &40 {order: [A, B], pauses: [*8, *4], swaps_workers: false}, conditions: *39, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2a172f54da1c4c26854\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2a172f54da1c4c2685484844757d4249", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 2a172f54da1c4c26854\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2a172f54da1c4c2685484844757d4249"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0a4c367a7300499ba30\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0a4c367a7300499ba30d0c3185027743", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 0a4c367a7300499ba30\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0a4c367a7300499ba30d0c3185027743"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *21
                - *22
                - *41
                - [*27, 4]
                - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831752.7532759, length: 2.905268669128418}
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
                  conditions: *39
                  states: [[[Absent], [{Expiring: 90000}]], &56 [[{Expiring: 89986}], [{Expiring: 89985}]], [[{Expiring: 89974}], [{Expiring: 89965}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89998}], [{Expiring: 89997}]], [[{Expiring: 89556}], [{Expiring: 89551}]], [[{Expiring: 89549}], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: *39, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0f1fdf1867db443d820\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0f1fdf1867db443d8200efdc1f23cbcc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ceb67afa4a384099bdc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ceb67afa4a384099bdc996b2456a5501', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - &51 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 0f1fdf1867db443d820\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0f1fdf1867db443d8200efdc1f23cbcc"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ceb67afa4a384099bdc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ceb67afa4a384099bdc996b2456a5501'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &52 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
                trace: &53
                - *33
                - &50 [*44, 2]
                - *34
                - [*45, 4]
                - [*46, 5]
                - [*47, 6]
                - *48
                - [*37, 7]
                reached: 1
                exchanges: []
                endings: &54 {A: *10, B: *10}
                logs: {}
                state:
                  clock: {start: 1798831755.6751611, length: 2.6980326175689697}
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
                  conditions: *39
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89994}], [{Expiring: 89994}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89998}], [{Expiring: 89987}]], [[{Expiring: 89986}], [{Expiring: 89983}]], [[{Expiring: 89979}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *42, conditions: *24, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 4f0b673503fd4d5bb46\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4f0b673503fd4d5bb4655dca437d5c15", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 94d590689dd94ad0bf5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "94d590689dd94ad0bf5888167127660f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - *49
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 94d590689dd94ad0bf5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "94d590689dd94ad0bf5888167127660f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &57 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace: &58
                - *33
                - *50
                - *34
                - *48
                - *29
                reached: 1
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831762.5566335, length: 2.948218584060669}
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
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89983}], [{Expiring: 89974}]], [[{Expiring: 89952}], [{Expiring: 89941}]], [[{Expiring: 89604}], [{Expiring: 89592}]], [[{Expiring: 89585}], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: *39, is_replay: true}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock eeea0471289c463ab3d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'eeea0471289c463ab3dd11c3161b077a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock f75057f3a0f4492587b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f75057f3a0f4492587b5e7b1e453e6b1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - *51
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock eeea0471289c463ab3d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'eeea0471289c463ab3dd11c3161b077a'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f75057f3a0f4492587b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f75057f3a0f4492587b5e7b1e453e6b1'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *52
                trace: *53
                reached: 1
                exchanges: []
                endings: *54
                logs: {}
                state:
                  clock: {start: 1798831765.5517907, length: 2.8617401123046875}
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
                  conditions: *39
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89973}], [{Expiring: 89966}]], [[Absent], [{Expiring: 89994}]], *56, [[{Expiring: 89980}], [{Expiring: 89980}]], [[{Expiring: 89975}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *42, conditions: &59 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1186f40fde2447f6936\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1186f40fde2447f6936cd625a6d4a5a9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d05f3aef6f3542a3a82\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd05f3aef6f3542a3a8236f78281a6e85', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - *49
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d05f3aef6f3542a3a82\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd05f3aef6f3542a3a8236f78281a6e85'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *57
                trace: *58
                reached: 1
                exchanges: []
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831768.5240076, length: 2.433760404586792}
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
                  conditions: *59
                  states: [[[Absent], [{Expiring: 89991}]], [[{Expiring: 89989}], [{Expiring: 89976}]], [[{Expiring: 89955}], [{Expiring: 89925}]], [[{Expiring: 89482}], [{Expiring: 89465}]], [[{Expiring: 89461}], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: &60 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c9dc5c3c343b4c85adc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c9dc5c3c343b4c85adc5a42ae8662804', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7b3b95160f1145f781d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7b3b95160f1145f781d26226a7901fb5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - *49
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 7b3b95160f1145f781d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7b3b95160f1145f781d26226a7901fb5"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *57
                trace: *58
                reached: 1
                exchanges: []
                endings:
                  A: *10
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n"
                logs: {}
                state:
                  clock: {start: 1798831771.0093186, length: 1.7178840637207031}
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
                  conditions: *60
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89994}], [{Expiring: 89992}]], [[{Expiring: 89978}], [{Expiring: 89972}]], [[{Expiring: 89654}], [{Expiring: 89653}]], [[{Expiring: 89651}], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: &63 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock f53b3e2d74fc4beb8cf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f53b3e2d74fc4beb8cf6810b470d5ad0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock d1fac913f5794ab7bea\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd1fac913f5794ab7bea2f9cac2bfc1f0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f53b3e2d74fc4beb8cf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f53b3e2d74fc4beb8cf6810b470d5ad0'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *61
                trace: *62
                reached: 1
                exchanges: []
                endings:
                  A: *10
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n"
                logs: {}
                state:
                  clock: {start: 1798831772.7619963, length: 1.8140273094177246}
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
                  conditions: *63
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89989}], [{Expiring: 89987}]], [[{Expiring: 89524}], [{Expiring: 89521}]], [[{Expiring: 89176}], [{Expiring: 89176}]], [[{Expiring: 89174}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*6, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}
          "4": *64
        failure: null
  unchecked: []
  independent: []
  aborted: null
