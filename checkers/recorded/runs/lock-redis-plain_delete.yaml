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
      serial: &25
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 73cd1e65b2c14ea8a2d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "73cd1e65b2c14ea8a2d6d056a268e18b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 73cd1e65b2c14ea8a2d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "73cd1e65b2c14ea8a2d6d056a268e18b"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &2 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock f31c8b8e6c7244ab804\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f31c8b8e6c7244ab804d70dabbbb819c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &19
        - &28 [&23 {id: &6 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [&24 {id: &7 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &40 [{id: &21 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &3 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &4 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &20 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798831749.734613, length: 3.7928054332733154}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &12 [15002, 16108, 20507, 23019, 32989, 33353, 33895, 34995, 35023, 35827, 36899, 38521, 39171, 41165, 41415, 42615, 42777, 43561, 43831, 44153, 44701, 45803]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 970a9929d1f4420089a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "970a9929d1f4420089a8602b7073df46", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 970a9929d1f4420089a\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "970a9929d1f4420089a8602b7073df46"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2a52ccf84dd44c789af\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2a52ccf84dd44c789afa7cf2d36b7621", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &33 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &36 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798831753.556583, length: 4.012215852737427}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock ce696c5877ed45afadf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ce696c5877ed45afadf8fba215f23584', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold ce696c5877ed45afadf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'ce696c5877ed45afadf8fba215f23584'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock e21a534d64184d5299f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e21a534d64184d5299f05eaff015f32a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - *17
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *20
        logs: {}
        state:
          clock: {start: 1798831745.2926009, length: 4.368202447891235}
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
            plan: &41 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5e3c9764fec246959fa\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5e3c9764fec246959fab8ddfd8b8f78d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7046dc7d3912423ea23\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7046dc7d3912423ea23725731a815b92", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 7046dc7d3912423ea23\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "7046dc7d3912423ea23725731a815b92"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            events: &57 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace: &58
            - [*23, 1]
            - [*24, 2]
            - [&29 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &30 [&47 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &31 [&35 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798831757.6135871, length: 2.367540121078491}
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
    follow_ups: [[late-release, 0, {window_end: null, sources: &64 {was_tried: true, traces: [[*8, [{file: redis_shop.py, line: 30, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *25
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *13, conditions: &26 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *13
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1a7ef4ae4d2146afac2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1a7ef4ae4d2146afac203c9544c59263", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1a7ef4ae4d2146afac2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1a7ef4ae4d2146afac203c9544c59263"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock b0e08c2fb6f44023bde\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b0e08c2fb6f44023bdeb40e56447e64f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                events: *18
                trace: *19
                reached: 0
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831760.00512, length: 4.681188344955444}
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
                  conditions: *26
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89983}], [{Expiring: 89982}]], [[{Expiring: 89978}], [{Expiring: 89973}]], [[{Expiring: 89965}], [Absent]], [[Absent], [{Expiring: 89986}]], [[{Expiring: 89974}], [{Expiring: 89973}]], [[{Expiring: 89972}], [Absent]]]
            has_references: false
          - trial: {plan: &27 {order: [A, B], pauses: [*7], swaps_workers: false}, conditions: *26, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock b3f5e47ca37a4e749a7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b3f5e47ca37a4e749a7bb025e2a3ed10', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 479b8a5b08514d4a999\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "479b8a5b08514d4a999533ae66352ba8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold b3f5e47ca37a4e749a7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'b3f5e47ca37a4e749a7bb025e2a3ed10'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *28
                - &32 [*29, 2]
                - &34 [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - *30
                - *31
                reached: 1
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831764.7331803, length: 2.796356678009033}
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
                  conditions: *26
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89835}], [{Expiring: 89831}]], [[{Expiring: 89383}], [{Expiring: 89382}]], [[{Expiring: 89374}], [{Expiring: 89373}]], [[{Expiring: 89363}], [Absent]]]
            has_references: false
          - trial: {plan: *27, conditions: &37 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0db1d71fc5ba48c9a81\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0db1d71fc5ba48c9a810f2225d30c0b9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock fcf886cfef794836adf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'fcf886cfef794836adf10fd54da5ec80', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold fcf886cfef794836adf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'fcf886cfef794836adf10fd54da5ec80'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - &43 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
                trace:
                - *28
                - *32
                - [&44 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&45 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&46 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *34
                - [*35, 6]
                reached: 1
                exchanges: []
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831767.5612314, length: 2.293083429336548}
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
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 90000}]], &63 [[{Expiring: 89998}], [{Expiring: 89998}]], [[{Expiring: 89993}], [{Expiring: 89989}]], [[{Expiring: 89987}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &38 {order: [A, B], pauses: [*8, *4], swaps_workers: false}, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *38
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6344cca2df464b2a85b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6344cca2df464b2a85b30d50610b2394", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 6344cca2df464b2a85b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "6344cca2df464b2a85b30d50610b2394"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5bcb0594a7a547c68e8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5bcb0594a7a547c68e8829254d687223", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - &49 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *28
                - *39
                - *40
                - [*29, 4]
                - [&52 {id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&53 {id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831769.888778, length: 2.225555896759033}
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
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89995}]], [[{Expiring: 89991}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89990}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d63e90c3887c42b9836\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd63e90c3887c42b983616dde2fa84c5b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold d63e90c3887c42b9836\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'd63e90c3887c42b983616dde2fa84c5b'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5103239d91b14052b1d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5103239d91b14052b1d8b2eeb9c07673", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 5103239d91b14052b1d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "5103239d91b14052b1d8b2eeb9c07673"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *43
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *28
                - *39
                - &50 [*29, 3]
                - &51 [*44, 4]
                - [*45, 5]
                - [*46, 6]
                - &54 [*47, 2]
                - [*35, 7]
                reached: 1
                exchanges: []
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831772.137624, length: 2.283038854598999}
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
                  conditions: *37
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89996}], [{Expiring: 89992}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89993}], [{Expiring: 89990}]], [[{Expiring: 89983}], [{Expiring: 89974}]], [[{Expiring: 89972}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &48 {order: [A, B], pauses: [*21, *33], swaps_workers: false}, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 3d3b737319f24842a2c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "3d3b737319f24842a2cfeefa2ef5c18e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 3d3b737319f24842a2c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "3d3b737319f24842a2cfeefa2ef5c18e"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock be33db4a05fe4b56a91\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'be33db4a05fe4b56a91bc9e27bef81ed', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold be33db4a05fe4b56a91\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'be33db4a05fe4b56a91bc9e27bef81ed'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                - *49
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *28
                - *39
                - *50
                - *51
                - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*52, 6]
                - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*53, 7]
                reached: 2
                exchanges: []
                endings: {A: *9, B: *9}
                logs: {}
                state:
                  clock: {start: 1798831774.4493465, length: 2.0332016944885254}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *12
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89991}], [{Expiring: 89988}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89990}], [{Expiring: 89988}]], [[{Expiring: 89979}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &55 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 79426167e93b418ca78\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "79426167e93b418ca7878c20f0badc54", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 79426167e93b418ca78\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "79426167e93b418ca7878c20f0badc54"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 223e4e1cf1e54eca953\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "223e4e1cf1e54eca953e6103d71a38d5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                events: &60 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
                trace: &61
                - *28
                - *39
                - *50
                - *54
                - *31
                reached: 1
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831776.5402763, length: 1.8545637130737305}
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
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89994}]], [[{Expiring: 89741}], [{Expiring: 89736}]], [[{Expiring: 89471}], [{Expiring: 89470}]], [[{Expiring: 89467}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &59 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock f8cc64161fae45c899c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f8cc64161fae45c899c667602f6376a6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2395de3fe709487eaaf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2395de3fe709487eaaf1cde19ac0b440", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *56
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 2395de3fe709487eaaf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "2395de3fe709487eaaf1cde19ac0b440"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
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
                  clock: {start: 1798831778.435278, length: 2.177786350250244}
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
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89989}], [{Expiring: 89989}]], [[{Expiring: 89969}], [{Expiring: 89968}]], [[{Expiring: 89696}], [{Expiring: 89687}]], [[{Expiring: 89676}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &62 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 67c00f3cf438453a866\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "67c00f3cf438453a8669306e963f2772", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 67c00f3cf438453a866\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "67c00f3cf438453a8669306e963f2772"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 688abbee879b45a98b2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "688abbee879b45a98b23b0ceed9d6187", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                events: *60
                trace: *61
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
                  clock: {start: 1798831780.6550877, length: 1.7428503036499023}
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
                  conditions: *62
                  states: [[[Absent], [{Expiring: 89999}]], *63, [[{Expiring: 89800}], [{Expiring: 89798}]], [[{Expiring: 89484}], [{Expiring: 89482}]], [[{Expiring: 89479}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*6, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}
          "3": *64
        failure: null
  unchecked: []
  independent: []
  aborted: null
