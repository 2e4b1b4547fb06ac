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
      serial: &21
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock f912c316ddb045f4b69\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f912c316ddb045f4b693998b2337cbb2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold f912c316ddb045f4b69\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'f912c316ddb045f4b693998b2337cbb2'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f912c316ddb045f4b69\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f912c316ddb045f4b693998b2337cbb2'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock c58ce2f3eca5407baa6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c58ce2f3eca5407baa6895a15d7082de', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c58ce2f3eca5407baa6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c58ce2f3eca5407baa6895a15d7082de'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &16
        - &29 [&19 {id: &5 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [&20 {id: &6 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &38 [{id: &18 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &2 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &3 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &4 {actor: B, label: 1181626428, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831736.636826, length: 3.397869110107422}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &10 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &11 [12626, 14411, 14732, 24973, 32789, 32953, 33271, 33791, 34565, 35823, 36395, 40713, 40739, 40923, 41221, 41801, 42729, 43067, 43097, 44637, 45209, 46371]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock d07ce63c635b4975bf8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd07ce63c635b4975bf81cce352c05a16', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold d07ce63c635b4975bf8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'd07ce63c635b4975bf81cce352c05a16'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d07ce63c635b4975bf8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd07ce63c635b4975bf81cce352c05a16'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock bc7890034fe44bdc9a1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'bc7890034fe44bdc9a1ab5d58b972d9a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock bc7890034fe44bdc9a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'bc7890034fe44bdc9a1ab5d58b972d9a'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &31 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &34 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798831740.040375, length: 1.4875319004058838}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7b0995a972c140d9b94\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7b0995a972c140d9b941e7b6a7b7745e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *13
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 7b0995a972c140d9b94\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "7b0995a972c140d9b941e7b6a7b7745e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 7b0995a972c140d9b94\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7b0995a972c140d9b941e7b6a7b7745e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 186e06d7faea48aba99\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "186e06d7faea48aba9921e80083802be", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 186e06d7faea48aba99\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "186e06d7faea48aba9921e80083802be"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798831732.9809, length: 3.6329970359802246}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock f01514c7f9de4d3bb10\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f01514c7f9de4d3bb10a4e79c56e84ad', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8bda2d71e7d94ef3a2b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8bda2d71e7d94ef3a2bd6ed5ca3c5a1f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &24 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 8bda2d71e7d94ef3a2b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "8bda2d71e7d94ef3a2bd6ed5ca3c5a1f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 8bda2d71e7d94ef3a2b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "8bda2d71e7d94ef3a2bd6ed5ca3c5a1f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &54 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace: &55
            - &25 [*19, 1]
            - &47 [*20, 2]
            - &26 [&30 {id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &27 [&44 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &28 [&33 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798831741.5426865, length: 1.645491361618042}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *21
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *12, conditions: &22 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *12
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 11e442f058e14c24946\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "11e442f058e14c2494646d7aac8400e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 11e442f058e14c24946\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "11e442f058e14c2494646d7aac8400e5"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 11e442f058e14c24946\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "11e442f058e14c2494646d7aac8400e5"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 611480cb7a5f48dc8a1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "611480cb7a5f48dc8a17b843a158fd0e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 611480cb7a5f48dc8a1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "611480cb7a5f48dc8a17b843a158fd0e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *15
                trace: *16
                reached: 0
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831743.224974, length: 4.0721259117126465}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89999}], [{Expiring: 89998}]], [[{Expiring: 89969}], [{Expiring: 89965}]], [[{Expiring: 89954}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89985}], [{Expiring: 89985}]], [[{Expiring: 89982}], [Absent]]]
            has_references: false
          - trial: {plan: &23 {order: [A, B], pauses: [*6], swaps_workers: false}, conditions: *22, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 981f860852cf474da86\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "981f860852cf474da86431c5434221a1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 963898a3b6bd4d808d0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "963898a3b6bd4d808d0cc8bd2d005bee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 963898a3b6bd4d808d0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "963898a3b6bd4d808d0cc8bd2d005bee"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 963898a3b6bd4d808d0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "963898a3b6bd4d808d0cc8bd2d005bee"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *25
                - *26
                - [&32 {id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - *27
                - *28
                reached: 1
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831747.3579612, length: 3.139096260070801}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89981}], [{Expiring: 89978}]], [[{Expiring: 89545}], [{Expiring: 89534}]], [[{Expiring: 89529}], [{Expiring: 89523}]], [[{Expiring: 89508}], [Absent]]]
            has_references: false
          - trial: {plan: *23, conditions: &35 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2bb45405b05646e0b31\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2bb45405b05646e0b31c510ec199e4b7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 23442e7c0ca945d6b59\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "23442e7c0ca945d6b595fef50ce7dcb7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 23442e7c0ca945d6b59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "23442e7c0ca945d6b595fef50ce7dcb7"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 23442e7c0ca945d6b59\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "23442e7c0ca945d6b595fef50ce7dcb7"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 2bb45405b05646e0b31\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2bb45405b05646e0b31c510ec199e4b7"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
                trace:
                - *29
                - &51 [*30, 2]
                - [&41 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&42 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&43 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [*32, 1]
                - [*33, 6]
                reached: 1
                exchanges: []
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831750.5205755, length: 2.463029384613037}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: [[[Absent], [{Expiring: 89987}]], [[Absent], [{Expiring: 89990}]], [[{Expiring: 89987}], [{Expiring: 89986}]], [[{Expiring: 89985}], [{Expiring: 89979}]], [[{Expiring: 89973}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &36 {order: [A, B], pauses: [*7, *3], swaps_workers: false}, conditions: *35, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0f0ade3ec7be4e60b65\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0f0ade3ec7be4e60b6526e4fc649affe", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 0f0ade3ec7be4e60b65\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "0f0ade3ec7be4e60b6526e4fc649affe"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 0f0ade3ec7be4e60b65\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0f0ade3ec7be4e60b6526e4fc649affe"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 91b378d64cbe4b85882\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "91b378d64cbe4b858825cd0b581948da", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 91b378d64cbe4b85882\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "91b378d64cbe4b858825cd0b581948da"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *29
                - *37
                - *38
                - [*30, 4]
                - [&49 {id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *3, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&50 {id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831753.002622, length: 2.450495481491089}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89984}], [{Expiring: 89950}]], [[{Expiring: 89948}], [{Expiring: 89947}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[{Expiring: 89551}], [{Expiring: 89548}]], [[{Expiring: 89544}], [Absent]]]
            has_references: false
          - trial: {plan: *39, conditions: *35, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 315687f0559f4e56986\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "315687f0559f4e569866765a42e99b3e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 315687f0559f4e56986\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "315687f0559f4e569866765a42e99b3e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock ff5c3b1cc06042ab999\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ff5c3b1cc06042ab9995d94d77ae144d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold ff5c3b1cc06042ab999\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'ff5c3b1cc06042ab9995d94d77ae144d'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ff5c3b1cc06042ab999\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ff5c3b1cc06042ab9995d94d77ae144d'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 315687f0559f4e56986\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "315687f0559f4e569866765a42e99b3e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *29
                - *37
                - [*30, 3]
                - &48 [*41, 4]
                - [*42, 5]
                - [*43, 6]
                - [*44, 2]
                - [*33, 7]
                reached: 1
                exchanges: []
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831755.497608, length: 2.9774081707000732}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89989}], [{Expiring: 89983}]], [[Absent], [{Expiring: 89990}]], [[{Expiring: 89972}], [{Expiring: 89971}]], [[{Expiring: 89964}], [{Expiring: 89956}]], [[{Expiring: 89955}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &45 {order: [A, B], pauses: [*18, *31], swaps_workers: false}, conditions: *35, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 262fc2e157624460838\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "262fc2e1576244608389eb79fe2533a8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock c90f572e2dc247b8b8a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c90f572e2dc247b8b8ad9518dfb31f1b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c90f572e2dc247b8b8a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c90f572e2dc247b8b8ad9518dfb31f1b'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *46
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 262fc2e157624460838\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "262fc2e1576244608389eb79fe2533a8"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c90f572e2dc247b8b8a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c90f572e2dc247b8b8ad9518dfb31f1b'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 262fc2e157624460838\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "262fc2e1576244608389eb79fe2533a8"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 0}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *25
                - *47
                - *26
                - *48
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [*49, 6]
                - [{id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*50, 7]
                reached: 2
                exchanges: []
                endings: *34
                logs: {}
                state:
                  clock: {start: 1798831758.5169697, length: 2.2327804565429688}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *35
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89990}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89988}]], [[{Expiring: 89984}], [{Expiring: 89984}]], [[{Expiring: 89982}], [{Expiring: 89976}]], [[{Expiring: 89975}], [{Expiring: 89974}]], [[{Expiring: 89530}], [{Expiring: 89523}]], [[{Expiring: 89514}], [Absent]]]
            has_references: false
          - trial: {plan: *39, conditions: &52 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock bd4cbcbc42e243be986\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'bd4cbcbc42e243be98681d0546e2a1c4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *13
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 03da6a0b5fdc42e8a9e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "03da6a0b5fdc42e8a9e1d11feb73c759", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold bd4cbcbc42e243be986\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'bd4cbcbc42e243be98681d0546e2a1c4'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock bd4cbcbc42e243be986\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'bd4cbcbc42e243be98681d0546e2a1c4'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *29
                - *37
                - *51
                - *27
                - *28
                reached: 1
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831760.7968755, length: 3.1762008666992188}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89979}], [{Expiring: 89971}]], [[{Expiring: 89940}], [{Expiring: 89938}]], [[{Expiring: 89383}], [{Expiring: 89381}]], [[{Expiring: 89365}], [Absent]]]
            has_references: false
          - trial: {plan: *39, conditions: &53 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock c254bc85045a4952887\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c254bc85045a4952887d449cc5a6261d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 272b2c5f4484413db78\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "272b2c5f4484413db782a130460dfc96", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c254bc85045a4952887\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c254bc85045a4952887d449cc5a6261d'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c254bc85045a4952887\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c254bc85045a4952887d449cc5a6261d'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *29
                - *47
                - [*30, 1]
                - *27
                - *28
                reached: 1
                exchanges: []
                endings:
                  A: *9
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n"
                logs: {}
                state:
                  clock: {start: 1798831764.0049849, length: 3.0641024112701416}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89985}], [{Expiring: 89984}]], [[{Expiring: 89963}], [{Expiring: 89957}]], [[{Expiring: 89313}], [{Expiring: 89302}]], [[{Expiring: 89281}], [Absent]]]
            has_references: false
          - trial: {plan: *39, conditions: &56 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1bcfbee1bfde48d8ad6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1bcfbee1bfde48d8ad6f7b36e66a97a4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock e7c7d0e967ab4191af1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e7c7d0e967ab4191af1c901710a6402e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold e7c7d0e967ab4191af1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'e7c7d0e967ab4191af1c901710a6402e'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock e7c7d0e967ab4191af1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e7c7d0e967ab4191af1c901710a6402e'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *54
                trace: *55
                reached: 1
                exchanges: []
                endings:
                  A: *9
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n"
                logs: {}
                state:
                  clock: {start: 1798831767.114586, length: 2.393799304962158}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89983}], [{Expiring: 89983}]], [[{Expiring: 89948}], [{Expiring: 89939}]], [[{Expiring: 89626}], [{Expiring: 89622}]], [[{Expiring: 89619}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*5, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
