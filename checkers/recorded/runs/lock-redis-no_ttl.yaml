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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock d4736f958eb7478bae2\u2026 NX", arguments: [!bytes 'lock', !bytes 'd4736f958eb7478bae2599afa5c11e30', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold d4736f958eb7478bae2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'd4736f958eb7478bae2599afa5c11e30'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d4736f958eb7478bae2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd4736f958eb7478bae2599afa5c11e30'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock be9cee7c7577485eb1f\u2026 NX", arguments: [!bytes 'lock', !bytes 'be9cee7c7577485eb1f8a8885a622a19', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock be9cee7c7577485eb1f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'be9cee7c7577485eb1f8a8885a622a19'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &16
        - &24 [&19 {id: &5 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&20 {id: &6 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &18 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &2 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &3 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &4 {actor: B, label: 1181626428, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831761.4952087, length: 4.7406041622161865}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &10 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &11 [12604, 14543, 16792, 27163, 32985, 33995, 34027, 34031, 35811, 37617, 37725, 40159, 41019, 41261, 42767, 42887, 43203, 44081, 45633, 46019, 46049, 46163]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 76200b10b80743c2b66\u2026 NX", arguments: [!bytes 'lock', !bytes "76200b10b80743c2b66000c0e5b39b8f", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 76200b10b80743c2b66\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "76200b10b80743c2b66000c0e5b39b8f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 76200b10b80743c2b66\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "76200b10b80743c2b66000c0e5b39b8f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 5735a51021ef4896b9b\u2026 NX", arguments: [!bytes 'lock', !bytes "5735a51021ef4896b9b35021968f227d", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 5735a51021ef4896b9b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "5735a51021ef4896b9b35021968f227d"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &35 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798831766.32557, length: 3.355259656906128}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7dc6e0831ac4478f86f\u2026 NX", arguments: [!bytes 'lock', !bytes "7dc6e0831ac4478f86f9f5f7910f09d0", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *13
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 7dc6e0831ac4478f86f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "7dc6e0831ac4478f86f9f5f7910f09d0"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 7dc6e0831ac4478f86f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7dc6e0831ac4478f86f9f5f7910f09d0"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9f587cb463da4e5eae1\u2026 NX", arguments: [!bytes 'lock', !bytes "9f587cb463da4e5eae19fb61cf6ac145", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 9f587cb463da4e5eae1\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9f587cb463da4e5eae19fb61cf6ac145"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798831757.7930362, length: 3.6765811443328857}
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
            plan: &37 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2349d3aac9774b6aa80\u2026 NX", arguments: [!bytes 'lock', !bytes "2349d3aac9774b6aa80c8699c792f3e2", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1c90b82d17a642cba78\u2026 NX", arguments: [!bytes 'lock', !bytes "1c90b82d17a642cba783d14f39c3a09e", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &42 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1c90b82d17a642cba78\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1c90b82d17a642cba783d14f39c3a09e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1c90b82d17a642cba78\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1c90b82d17a642cba783d14f39c3a09e"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace: &44
            - &30 [*19, 1]
            - &38 [*20, 2]
            - &31 [&25 {id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &26 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &27 [&34 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798831769.7248302, length: 2.1030197143554688}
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
    follow_ups: [[no-ttl, 0, {window_end: null, sources: &47 {was_tried: true, traces: [[*5, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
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
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock b4bbb063574e46bb93b\u2026 NX", arguments: [!bytes 'lock', !bytes 'b4bbb063574e46bb93be686fd6db50df', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold b4bbb063574e46bb93b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'b4bbb063574e46bb93be686fd6db50df'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock b4bbb063574e46bb93b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b4bbb063574e46bb93be686fd6db50df'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9ddb2daf13f74a45b9f\u2026 NX", arguments: [!bytes 'lock', !bytes "9ddb2daf13f74a45b9fe775f906c8e71", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 9ddb2daf13f74a45b9f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9ddb2daf13f74a45b9fe775f906c8e71"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *15
                trace: *16
                reached: 0
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831771.852019, length: 2.2863874435424805}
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
                  states: [[[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]]]
            has_references: false
          - trial: {plan: &23 {order: [A, B], pauses: [*6], swaps_workers: false}, conditions: *22, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1e82be9e321e46d39fa\u2026 NX", arguments: [!bytes 'lock', !bytes "1e82be9e321e46d39fa30090e6c0416f", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 73366d5343834f49bcf\u2026 NX", arguments: [!bytes 'lock', !bytes "73366d5343834f49bcfad7ae36c91532", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1e82be9e321e46d39fa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1e82be9e321e46d39fa30090e6c0416f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1e82be9e321e46d39fa\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1e82be9e321e46d39fa30090e6c0416f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *24
                - &39 [*25, 1]
                - &33 [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - *26
                - *27
                reached: 1
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831774.1485147, length: 2.0934412479400635}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *22, states: &41 [[[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]]]}
            has_references: false
          - trial: {plan: *23, conditions: &36 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 63ae938235734770979\u2026 NX", arguments: [!bytes 'lock', !bytes "63ae9382357347709790068c6849497f", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock f12cf695be46481a84d\u2026 NX", arguments: [!bytes 'lock', !bytes 'f12cf695be46481a84d79faeb16336e9', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 63ae938235734770979\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "63ae9382357347709790068c6849497f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 63ae938235734770979\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "63ae9382357347709790068c6849497f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock f12cf695be46481a84d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f12cf695be46481a84d79faeb16336e9'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
                trace:
                - *30
                - *31
                - [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *33
                - [*34, 6]
                reached: 1
                exchanges: []
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831776.2505872, length: 1.9383397102355957}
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
                  conditions: *36
                  states: [[[Absent], [Persistent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *37, conditions: &40 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 32b814fad8c04d04811\u2026 NX", arguments: [!bytes 'lock', !bytes "32b814fad8c04d048113b727bb30fffe", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock ea95235a9efd4a3b8cd\u2026 NX", arguments: [!bytes 'lock', !bytes 'ea95235a9efd4a3b8cde2d3d2454d313', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *13
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 32b814fad8c04d04811\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "32b814fad8c04d048113b727bb30fffe"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 32b814fad8c04d04811\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "32b814fad8c04d048113b727bb30fffe"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *24
                - *38
                - *39
                - *26
                - *27
                reached: 1
                exchanges: []
                endings: *17
                logs: {}
                state:
                  clock: {start: 1798831778.2326093, length: 1.7402057647705078}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *40, states: *41}
            has_references: false
          - trial: {plan: *37, conditions: &45 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock f21d96ef3cb74dc0958\u2026 NX", arguments: [!bytes 'lock', !bytes 'f21d96ef3cb74dc095891beb6496f2f7', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 3aae2b7e8800463f9d8\u2026 NX", arguments: [!bytes 'lock', !bytes "3aae2b7e8800463f9d8b287747b2c54d", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 3aae2b7e8800463f9d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "3aae2b7e8800463f9d8b287747b2c54d"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 3aae2b7e8800463f9d8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "3aae2b7e8800463f9d8b287747b2c54d"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *43
                trace: *44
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
                  clock: {start: 1798831779.994654, length: 1.9532604217529297}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *45, states: *41}
            has_references: false
          - trial: {plan: *37, conditions: &46 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock a728e1fc66ef4a9fbe6\u2026 NX", arguments: [!bytes 'lock', !bytes 'a728e1fc66ef4a9fbe6a72bf835b94c1', [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 9eed4893ecf343988bc\u2026 NX", arguments: [!bytes 'lock', !bytes "9eed4893ecf343988bc7734ca922123f", [78, 88]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 9eed4893ecf343988bc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "9eed4893ecf343988bc7734ca922123f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 9eed4893ecf343988bc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9eed4893ecf343988bc7734ca922123f"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *43
                trace: *44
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
                  clock: {start: 1798831781.9568026, length: 1.9936888217926025}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *10
                  expired_keys: []
                  ports: *11
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *46, states: *41}
            has_references: false
        sources: {"0": *47}
        failure: null
  unchecked: []
  independent: []
  aborted: null
