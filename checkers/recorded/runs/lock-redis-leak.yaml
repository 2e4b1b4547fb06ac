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
      - plan: &10 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock aa33d99d02604844b52\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'aa33d99d02604844b52db488a07c6ad5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &11 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold aa33d99d02604844b52\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'aa33d99d02604844b52db488a07c6ad5'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock aa33d99d02604844b52\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'aa33d99d02604844b52db488a07c6ad5'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock d25704ce4d5149aa86f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd25704ce4d5149aa86f4a41b338e5ac4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &14
        - &17 [&24 {id: &4 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &18 [&40 {id: &5 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &35 [{id: &16 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &19 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &2 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &3 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &6 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831782.572683, length: 1.8648138046264648}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: d25704ce4d5149aa86f4a41b338e5ac4, has_ttl: true}, &8 {key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &9 [18491, 23128, 24518, 25396, 32949, 33649, 33769, 33965, 36453, 38533, 39287, 39835, 40069, 40559, 40949, 41269, 41891, 42741, 42871, 45053, 45139, 45645]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2b7e30a8c2364fe8852\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2b7e30a8c2364fe8852f1dafa614d7c9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 2b7e30a8c2364fe8852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "2b7e30a8c2364fe8852f1dafa614d7c9"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 2b7e30a8c2364fe8852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2b7e30a8c2364fe8852f1dafa614d7c9"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 10e1c7b2bf414d5c9ea\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "10e1c7b2bf414d5c9eaa1c6838aa1b2a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &29 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &30 {actor: B, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &32 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798831784.453172, length: 1.4393274784088135}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: "10e1c7b2bf414d5c9eaa1c6838aa1b2a", has_ttl: true}, *8]
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      - plan: *10
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock b7360dff3a034f31896\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b7360dff3a034f31896d937a05dd49d0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold b7360dff3a034f31896\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'b7360dff3a034f31896d937a05dd49d0'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock b7360dff3a034f31896\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b7360dff3a034f31896d937a05dd49d0'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock c12d987bb05d4023879\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c12d987bb05d4023879f03fc4ec74acb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798831779.5569153, length: 2.993587017059326}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: c12d987bb05d4023879f03fc4ec74acb, has_ttl: true}, *8]
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 88519a11aaed44f4a7b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "88519a11aaed44f4a7bc14441bebbd75", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *11
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 88519a11aaed44f4a7b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "88519a11aaed44f4a7bc14441bebbd75"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock ee5b4717048c4621898\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ee5b4717048c46218982ceac6f2173a7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 88519a11aaed44f4a7b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "88519a11aaed44f4a7bc14441bebbd75"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &57 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &58
            - *17
            - *18
            - &50 [&25 {id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&26 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &27 [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798831785.9257896, length: 1.9027109146118164}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &28 [*8]
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[lock-leak, 0, {window_end: null, sources: &60 {was_tried: true, traces: [[*4, &20 [{file: redis_shop.py, line: 26, function: null, is_package: false}]], [*2, *20]], naming_table: []}, fix: Untried}]]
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
          - trial: {plan: *10, conditions: &22 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *10
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 49c82c1f73c546119df\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "49c82c1f73c546119df9f2470cfadc2d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 49c82c1f73c546119df\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "49c82c1f73c546119df9f2470cfadc2d"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 49c82c1f73c546119df\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "49c82c1f73c546119df9f2470cfadc2d"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 8218a00adfa84f999e1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8218a00adfa84f999e1e17e468390380", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *12
                events: *13
                trace: *14
                reached: 0
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798831787.870872, length: 4.070301532745361}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'lock'], old: null, new: "8218a00adfa84f999e1e17e468390380", has_ttl: true}, *8]
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89985}], [{Expiring: 89981}]], [[{Expiring: 89976}], [{Expiring: 89962}]], [[{Expiring: 89947}], [Absent]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89983}], [{Expiring: 89979}]]]
            has_references: false
          - trial: {plan: &23 {order: [A, B], pauses: [*5], swaps_workers: false}, conditions: *22, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 30835a03b19646af967\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "30835a03b19646af967eb64c0142ccb2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 3c7b77ed4bd8498da9f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "3c7b77ed4bd8498da9fd177fad0ccdb3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &37 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 3c7b77ed4bd8498da9f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "3c7b77ed4bd8498da9fd177fad0ccdb3"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 3c7b77ed4bd8498da9f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "3c7b77ed4bd8498da9fd177fad0ccdb3"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - &39 [*24, 1]
                - &41 [*25, 0]
                - [&31 {id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - &45 [*26, 3]
                - *27
                reached: 1
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798831791.9806619, length: 2.539090871810913}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 89998}]], &47 [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89648}], [{Expiring: 89645}]], [[{Expiring: 89639}], [{Expiring: 89636}]], [[{Expiring: 89625}], [Absent]]]
            has_references: false
          - trial: {plan: *23, conditions: &33 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock a1d27550e4f54033960\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a1d27550e4f54033960f58cdf4548966', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock ad396ad19beb414ab2f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ad396ad19beb414ab2f0cf13998cbc7f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &49 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold ad396ad19beb414ab2f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'ad396ad19beb414ab2f0cf13998cbc7f'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ad396ad19beb414ab2f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ad396ad19beb414ab2f0cf13998cbc7f'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Ended: A}]
                trace:
                - *17
                - [*25, 2]
                - [&42 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&43 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&44 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [*31, 1]
                reached: 1
                exchanges: []
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831794.524296, length: 1.3088805675506592}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89996}], [{Expiring: 89994}]], [[{Expiring: 89989}], [{Expiring: 89986}]], [[{Expiring: 89982}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &34 {order: [A, B], pauses: [*19, *3], swaps_workers: false}, conditions: *33, is_replay: false}
            run:
              Ok:
                plan: *34
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 02594380ffee48dc9c4\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "02594380ffee48dc9c4b6b12b1ff6aee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 02594380ffee48dc9c4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "02594380ffee48dc9c4b6b12b1ff6aee"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 02594380ffee48dc9c4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "02594380ffee48dc9c4b6b12b1ff6aee"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 6b70f6b05d704b309f8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6b70f6b05d704b309f85966c586381e2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *12
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Ended: B}]
                trace:
                - *17
                - *18
                - *35
                - [*25, 4]
                - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *3, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                reached: 2
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798831795.8899102, length: 2.4750752449035645}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'lock'], old: null, new: "6b70f6b05d704b309f85966c586381e2", has_ttl: true}, *8]
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89990}], [{Expiring: 89988}]], [[{Expiring: 89978}], [{Expiring: 89976}]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89986}], [{Expiring: 89973}]], [[{Expiring: 89761}], [{Expiring: 89756}]]]
            has_references: false
          - trial: {plan: *36, conditions: *33, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 455e49e544fd4448a1c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "455e49e544fd4448a1c5d96f7b6e703e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 4ae77376be9c4ab7ad4\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4ae77376be9c4ab7ad4abcf39dff87cb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 4ae77376be9c4ab7ad4\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "4ae77376be9c4ab7ad4abcf39dff87cb"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *38
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 455e49e544fd4448a1c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "455e49e544fd4448a1c5d96f7b6e703e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 455e49e544fd4448a1c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "455e49e544fd4448a1c5d96f7b6e703e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
                trace:
                - *39
                - &52 [*40, 2]
                - *41
                - &51 [*42, 4]
                - [*43, 5]
                - [*44, 6]
                - *45
                reached: 1
                exchanges: []
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831798.4155426, length: 2.9451794624328613}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states: [[[Absent], [{Expiring: 89997}]], &46 [[{Expiring: 89995}], [{Expiring: 89995}]], [[Absent], [{Expiring: 89999}]], *46, *47, [[{Expiring: 89991}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &48 {order: [A, B], pauses: [*16, *29], swaps_workers: false}, conditions: *33, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 10b933e2fe1e4974aa6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "10b933e2fe1e4974aa6926f92c178242", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 10b933e2fe1e4974aa6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "10b933e2fe1e4974aa6926f92c178242"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1af5b7ffa046454f815\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1af5b7ffa046454f815cd2afc3a706f5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *49
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1af5b7ffa046454f815\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1af5b7ffa046454f815cd2afc3a706f5"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1af5b7ffa046454f815\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1af5b7ffa046454f815cd2afc3a706f5"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *17
                - *18
                - *50
                - *51
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *30, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *32
                logs: {}
                state:
                  clock: {start: 1798831801.3959572, length: 2.2820606231689453}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *33
                  states: [[[Absent], [{Expiring: 89978}]], [[{Expiring: 89959}], [{Expiring: 89954}]], [[Absent], [{Expiring: 89992}]], [[{Expiring: 89983}], [{Expiring: 89964}]], [[{Expiring: 89956}], [{Expiring: 89955}]], [[{Expiring: 89744}], [{Expiring: 89738}]], [[{Expiring: 89728}], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &53 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1e32d70ed80b4468b46\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1e32d70ed80b4468b46cf2578b26b73c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1a29a37798814452ac0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1a29a37798814452ac0f6d34ed488c6e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1a29a37798814452ac0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1a29a37798814452ac0f6d34ed488c6e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1a29a37798814452ac0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1a29a37798814452ac0f6d34ed488c6e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &54 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace: &55
                - *39
                - *52
                - *41
                - *45
                - *27
                reached: 1
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798831803.7351599, length: 3.166191339492798}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89973}], [{Expiring: 89955}]], [[{Expiring: 89904}], [{Expiring: 89893}]], [[{Expiring: 89563}], [{Expiring: 89555}]], [[{Expiring: 89548}], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &56 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5939fe98f5594d4a8ff\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5939fe98f5594d4a8ffdb810ff65c2ec", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6dc13fb694e940238a6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6dc13fb694e940238a60227d0e62219e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *37
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 6dc13fb694e940238a6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "6dc13fb694e940238a60227d0e62219e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 6dc13fb694e940238a6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "6dc13fb694e940238a60227d0e62219e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *54
                trace: *55
                reached: 1
                exchanges: []
                endings:
                  A: *7
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n"
                logs: {}
                state:
                  clock: {start: 1798831806.9381206, length: 1.8633041381835938}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89997}], [{Expiring: 89986}]], [[{Expiring: 89969}], [{Expiring: 89968}]], [[{Expiring: 89747}], [{Expiring: 89744}]], [[{Expiring: 89735}], [Absent]]]
            has_references: false
          - trial: {plan: *36, conditions: &59 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *36
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock c35974b08d9f46efa9d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c35974b08d9f46efa9db915e7a168a11', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c35974b08d9f46efa9d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c35974b08d9f46efa9db915e7a168a11'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock be326b670c8d4ac5840\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'be326b670c8d4ac5840be432480c2dc3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c35974b08d9f46efa9d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c35974b08d9f46efa9db915e7a168a11'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *57
                trace: *58
                reached: 1
                exchanges: []
                endings:
                  A: *7
                  B:
                    has_succeeded: false
                    exit: {Code: 1}
                    stdout: ""
                    stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/redis_shop.py\", line 26, in <module>\n    if not store.set(\"lock\", token, nx=True, ex=None if variant == \"no_ttl\" else 90):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n"
                logs: {}
                state:
                  clock: {start: 1798831808.8355644, length: 2.8002002239227295}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *28
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 89982}]], [[{Expiring: 89960}], [{Expiring: 89944}]], [[{Expiring: 89902}], [{Expiring: 89891}]], [[{Expiring: 89488}], [{Expiring: 89476}]], [[{Expiring: 89468}], [Absent]]]
            has_references: false
        sources:
          "0": *60
        failure: null
  unchecked: []
  independent: []
  aborted: null
