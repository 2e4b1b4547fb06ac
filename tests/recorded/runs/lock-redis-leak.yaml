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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock c9a6370212124b9db08\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c9a6370212124b9db087998cd6c79daf', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &11 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c9a6370212124b9db08\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c9a6370212124b9db087998cd6c79daf'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c9a6370212124b9db08\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c9a6370212124b9db087998cd6c79daf'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock b038b9dcc3c145768fa\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b038b9dcc3c145768fa96e182b6475f6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &14
        - &38 [&17 {id: &4 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [&18 {id: &5 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&51 {id: &16 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &19 {actor: A, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &2 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &3 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &6 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793780.139524, length: 5.8277060985565186}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: b038b9dcc3c145768fa96e182b6475f6, has_ttl: true}, &8 {key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &9 [12262, 16341, 25852, 26463, 33365, 33575, 33625, 34029, 34055, 35395, 35685, 35915, 36119, 37769, 38225, 38527, 39587, 40115, 40597, 43143, 45891, 46387]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock e5c5835ab3f64be1abf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e5c5835ab3f64be1abff522480dd4bea', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold e5c5835ab3f64be1abf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'e5c5835ab3f64be1abff522480dd4bea'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock e5c5835ab3f64be1abf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e5c5835ab3f64be1abff522480dd4bea'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 895c494d60c1480095d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "895c494d60c1480095dd23c5f288c874", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &33 {actor: B, label: 1181626428, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &35 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798793786.0446503, length: 7.091801404953003}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: "895c494d60c1480095dd23c5f288c874", has_ttl: true}, *8]
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      - plan: *10
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 4a04a877f1f041af852\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4a04a877f1f041af8527aa3ed68dc744", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 4a04a877f1f041af852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "4a04a877f1f041af8527aa3ed68dc744"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 4a04a877f1f041af852\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "4a04a877f1f041af8527aa3ed68dc744"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 692e791b2bf54de9a56\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "692e791b2bf54de9a56d3f95f632c3ab", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793772.2160218, length: 7.865233421325684}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'lock'], old: null, new: "692e791b2bf54de9a56d3f95f632c3ab", has_ttl: true}, *8]
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e693976cc4174136836\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e693976cc41741368363046be6fd7c63', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c0fd9c79ada7494d981\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c0fd9c79ada7494d981bb089ab5cf98a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &24 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c0fd9c79ada7494d981\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c0fd9c79ada7494d981bb089ab5cf98a'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock c0fd9c79ada7494d981\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c0fd9c79ada7494d981bb089ab5cf98a'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace:
            - &25 [*17, 1]
            - &50 [*18, 2]
            - &26 [&40 {id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &27 [&44 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &28 [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793793.3268306, length: 3.8207056522369385}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &29 [*8]
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[lock-leak, 0, {window_end: null, sources: &52 {was_tried: true, traces: [[*4, &20 [{file: redis_shop.py, line: 26, function: null, is_package: false}]], [*2, *20]], naming_table: []}, fix: Untried}]]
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
          runs:
          - trial: {plan: *10, conditions: &22 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *10
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d3212a53af174083a45\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd3212a53af174083a4556550c9f53c6e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold d3212a53af174083a45\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'd3212a53af174083a4556550c9f53c6e'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d3212a53af174083a45\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd3212a53af174083a4556550c9f53c6e'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 67bf82ac8403495a8ce\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "67bf82ac8403495a8ce466373c22a027", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *12
                events: *13
                trace: *14
                reached: 0
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798793797.262318, length: 6.662285327911377}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'lock'], old: null, new: "67bf82ac8403495a8ce466373c22a027", has_ttl: true}, *8]
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89980}], [{Expiring: 89977}]], [[{Expiring: 89959}], [{Expiring: 89952}]], [[{Expiring: 89935}], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89988}], [{Expiring: 89969}]]]
            has_references: false
          - trial: {plan: &23 {order: [A, B], pauses: [*5], swaps_workers: false}, conditions: *22, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 8a2fd83a3a7043bdac5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8a2fd83a3a7043bdac5f7670ccdf1c84", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d7ec14f1b935427593d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd7ec14f1b935427593d3f5a8568367e9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold d7ec14f1b935427593d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'd7ec14f1b935427593d3f5a8568367e9'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock d7ec14f1b935427593d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd7ec14f1b935427593d3f5a8568367e9'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *25
                - *26
                - &34 [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - *27
                - *28
                reached: 1
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798793803.9890702, length: 4.124412536621094}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *22
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89984}], [{Expiring: 89980}]], [[{Expiring: 89073}], [{Expiring: 89072}]], [[{Expiring: 89061}], [{Expiring: 89036}]], [[{Expiring: 89025}], [Absent]]]
            has_references: false
          - trial: {plan: *23, conditions: &36 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 272f5def5a0741aea7d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "272f5def5a0741aea7dc152362e30ba3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 30f7beadee2548d982b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "30f7beadee2548d982bf1b78282778ea", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 272f5def5a0741aea7d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "272f5def5a0741aea7dc152362e30ba3"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 272f5def5a0741aea7d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "272f5def5a0741aea7dc152362e30ba3"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *25
                - *26
                - [&41 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&42 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&43 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *34
                reached: 1
                exchanges: []
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798793808.1811218, length: 5.021166801452637}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 89985}]], [[Absent], [{Expiring: 89965}]], [[{Expiring: 89954}], [{Expiring: 89936}]], [[{Expiring: 89910}], [{Expiring: 89896}]], [[{Expiring: 89879}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *37, conditions: *36, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock bc4632d8fb09422ab69\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'bc4632d8fb09422ab69470559b7a9e33', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold bc4632d8fb09422ab69\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'bc4632d8fb09422ab69470559b7a9e33'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1a84b323752a4bf78a0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1a84b323752a4bf78a06891d330e41e6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &46 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 1a84b323752a4bf78a0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "1a84b323752a4bf78a06891d330e41e6"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 1a84b323752a4bf78a0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1a84b323752a4bf78a06891d330e41e6"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Ended: A}]
                trace:
                - *38
                - *39
                - &47 [*40, 3]
                - &48 [*41, 4]
                - [*42, 5]
                - [*43, 6]
                - [*44, 2]
                reached: 1
                exchanges: []
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798793813.2901883, length: 4.582573652267456}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89996}]], [[Absent], [{Expiring: 89984}]], [[{Expiring: 89969}], [{Expiring: 89957}]], [[{Expiring: 89941}], [{Expiring: 89918}]], [[{Expiring: 89894}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &45 {order: [A, B], pauses: [*16, *32], swaps_workers: false}, conditions: *36, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock a16d12eafe8240c68a0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a16d12eafe8240c68a0a38555134dc75', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *11
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold a16d12eafe8240c68a0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'a16d12eafe8240c68a0a38555134dc75'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 451f78cc042c4a80999\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "451f78cc042c4a8099976e25ea58d785", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 451f78cc042c4a80999\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "451f78cc042c4a8099976e25ea58d785"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock 451f78cc042c4a80999\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "451f78cc042c4a8099976e25ea58d785"], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *38
                - *39
                - *47
                - *48
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *32, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                reached: 2
                exchanges: []
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798793817.952038, length: 4.188510894775391}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *29
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89984}], [{Expiring: 89983}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89981}], [{Expiring: 89979}]], [[{Expiring: 89513}], [{Expiring: 89512}]], [[{Expiring: 89500}], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*19, *3], swaps_workers: false}, conditions: *36, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 6db32b0c9f4149f5bc3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6db32b0c9f4149f5bc3055cf1a7e5937", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ef5e257dd2f14b53b56\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ef5e257dd2f14b53b563fef224fca209', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold ef5e257dd2f14b53b56\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'ef5e257dd2f14b53b563fef224fca209'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 lock ef5e257dd2f14b53b56\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ef5e257dd2f14b53b563fef224fca209'], keys: [[EVAL, !bytes 'lock']], script_hash: dda120af18b02c38535f2854a738aa634ff724aa, parts: ["27b02a984a3b151a"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 0}, {Paused: 5}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
                trace:
                - *25
                - *50
                - [*51, 3]
                - *26
                - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *3, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                reached: 2
                exchanges: []
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798793822.178639, length: 4.70609450340271}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'lock'], old: null, new: "6db32b0c9f4149f5bc3055cf1a7e5937", has_ttl: true}, *8]
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89985}], [{Expiring: 89977}]], [[{Expiring: 89972}], [{Expiring: 89952}]], [[Absent], [{Expiring: 89987}]], [[{Expiring: 89966}], [{Expiring: 89947}]], [[{Expiring: 89042}], [{Expiring: 89011}]]]
            has_references: false
        sources:
          "0": *52
        failure: null
  unchecked: []
  independent: []
  aborted: null
