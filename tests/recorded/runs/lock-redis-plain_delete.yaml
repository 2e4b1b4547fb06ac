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
      serial: &24
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 723c5724210941aaad5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "723c5724210941aaad50c83b45102ea8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &1 {Redis: {name: GET, text: GET sold, arguments: [!bytes 'sold'], keys: [[GET, !bytes 'sold']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 723c5724210941aaad5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "723c5724210941aaad50c83b45102ea8"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &2 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock ed60f861a9b0413c84f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ed60f861a9b0413c84f69d9981946013', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &19
        - &22 [&28 {id: &6 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &23 [&45 {id: &7 {actor: A, label: 2459204372, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&54 {id: &21 {actor: A, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &3 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &4 {actor: B, label: 2459204372, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &5 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &20 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793735.277468, length: 7.180848121643066}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'sold'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &12 [14859, 15436, 21323, 29259, 33891, 34349, 34601, 34929, 36019, 36961, 37281, 37731, 38613, 38673, 38933, 39617, 40439, 42283, 42323, 43357, 43567, 44969]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 365ed876dfa44bad948\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "365ed876dfa44bad948804ef107384df", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 365ed876dfa44bad948\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "365ed876dfa44bad948804ef107384df"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0988c61d682b471bb22\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0988c61d682b471bb22cda1cefcfefbb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &37 {actor: B, label: 704269928, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: []
        endings: &40 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798793742.5312529, length: 7.3466880321502686}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock f1d1815dc1fd41ce9e8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f1d1815dc1fd41ce9e89fec665a2125b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold f1d1815dc1fd41ce9e8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'f1d1815dc1fd41ce9e89fec665a2125b'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 776d3f41c12b46138f0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "776d3f41c12b46138f0089fa96164124", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - *17
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793725.9446516, length: 9.273163080215454}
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
            plan: &42 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8a798ac6f1184d61aa5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8a798ac6f1184d61aa5f748c9d6e1183", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 8a798ac6f1184d61aa5\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "8a798ac6f1184d61aa5f748c9d6e1183"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock f765fc5c64c44514a89\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f765fc5c64c44514a899a6a9da058722', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *15
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace:
            - *22
            - *23
            - [&29 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&30 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &31 [&39 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793749.9825199, length: 4.804811000823975}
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
    follow_ups: [[late-release, 0, {window_end: null, sources: &57 {was_tried: true, traces: [[*8, [{file: redis_shop.py, line: 30, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *24
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          runs:
          - trial: {plan: *13, conditions: &25 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *13
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock b1bfc32730a84442b10\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b1bfc32730a84442b10d1c989c7b7612', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold b1bfc32730a84442b10\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'b1bfc32730a84442b10d1c989c7b7612'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock a0c0f02a8f194920ba8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a0c0f02a8f194920ba8d47ef44b83026', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                events: *18
                trace: *19
                reached: 0
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798793754.9364088, length: 7.323336124420166}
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
                  conditions: *25
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89975}], [{Expiring: 89948}]], [[{Expiring: 89935}], [{Expiring: 89895}]], [[{Expiring: 89878}], [Absent]], [[Absent], [{Expiring: 89963}]], [[{Expiring: 89952}], [{Expiring: 89924}]], [[{Expiring: 89884}], [Absent]]]
            has_references: false
          - trial: {plan: &26 {order: [A, B], pauses: [*7], swaps_workers: false}, conditions: *25, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock d537b27d58ad456bb71\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd537b27d58ad456bb713104bf95ca2fc', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 03f88ca5b3124491be8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "03f88ca5b3124491be8d10ee7c2b23b5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &43 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 03f88ca5b3124491be8\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "03f88ca5b3124491be8d10ee7c2b23b5"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - &35 [*28, 1]
                - &36 [*29, 0]
                - &38 [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - &49 [*30, 3]
                - *31
                reached: 1
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798793762.285754, length: 5.5532450675964355}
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
                  conditions: *25
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89988}]], [[{Expiring: 89157}], [{Expiring: 89131}]], [[{Expiring: 89105}], [{Expiring: 89105}]], [[{Expiring: 89096}], [Absent]]]
            has_references: false
          - trial: {plan: *26, conditions: &41 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock b6db6910dd0d4b3885b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b6db6910dd0d4b3885bbcaeac1e682a8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 925b92a184c043a0bc5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "925b92a184c043a0bc5bf576810a3ab2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold b6db6910dd0d4b3885b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'b6db6910dd0d4b3885bbcaeac1e682a8'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - &44 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - *36
                - [&46 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&47 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&48 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *38
                - [*39, 6]
                reached: 1
                exchanges: []
                endings: *40
                logs: {}
                state:
                  clock: {start: 1798793767.8711727, length: 4.591913223266602}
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
                  conditions: *41
                  states: [[[Absent], [{Expiring: 89992}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89994}], [{Expiring: 89993}]], [[{Expiring: 89985}], [{Expiring: 89977}]], [[{Expiring: 89972}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *42, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 91a74ce90a704767aba\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "91a74ce90a704767aba84ca614a7c9e8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 15000505d009454dadf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "15000505d009454dadf29e346e86495b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 15000505d009454dadf\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "15000505d009454dadf29e346e86495b"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 91a74ce90a704767aba\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "91a74ce90a704767aba84ca614a7c9e8"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *44
                events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
                trace:
                - *35
                - &53 [*45, 2]
                - *36
                - &51 [*46, 4]
                - [*47, 5]
                - [*48, 6]
                - *49
                - [*39, 7]
                reached: 1
                exchanges: []
                endings: *40
                logs: {}
                state:
                  clock: {start: 1798793772.4811985, length: 5.369285345077515}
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
                  conditions: *41
                  states: [[[Absent], [{Expiring: 89988}]], [[{Expiring: 89969}], [{Expiring: 89958}]], [[Absent], [{Expiring: 89956}]], [[{Expiring: 89938}], [{Expiring: 89906}]], [[{Expiring: 89875}], [{Expiring: 89848}]], [[{Expiring: 89823}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &50 {order: [A, B], pauses: [*21, *37], swaps_workers: false}, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 80e7279eceda4c72a76\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "80e7279eceda4c72a768d4e97ab2579f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *14
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c7fe49809edb4611aab\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c7fe49809edb4611aabe932ec421d5dc', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold 80e7279eceda4c72a76\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes "80e7279eceda4c72a768d4e97ab2579f"], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold c7fe49809edb4611aab\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'c7fe49809edb4611aabe932ec421d5dc'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {LockExpired: A}, {Answered: 2}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *22
                - *23
                - [*29, 2]
                - *51
                - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&55 {id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&56 {id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: []
                endings: {A: *9, B: *9}
                logs: {}
                state:
                  clock: {start: 1798793777.9350414, length: 5.273399353027344}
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
                  conditions: *41
                  states: [[[Absent], [{Expiring: 89954}]], [[{Expiring: 89905}], [{Expiring: 89899}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89964}], [{Expiring: 89932}]], [[{Expiring: 89903}], [{Expiring: 89883}]], [[{Expiring: 89859}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &52 {order: [A, B], pauses: [*8, *4], swaps_workers: false}, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock b145dc6374d840c1b67\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b145dc6374d840c1b67eed7863bc4282', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock f37d80c743794cd19f2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f37d80c743794cd19f26c7865fe72a3e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *43
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 2 lock sold f37d80c743794cd19f2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(''incr'', KEYS[2])', [50], !bytes 'lock', !bytes 'sold', !bytes 'f37d80c743794cd19f26c7865fe72a3e'], keys: [[EVAL, !bytes 'lock']], script_hash: d9660abdabf76c24081b1b8f56b705f0a8db440c, parts: [c8d76cabbd2068cd]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 0}, {Paused: 5}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
                trace:
                - *35
                - *53
                - [*54, 3]
                - *36
                - [*55, 4]
                - [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [*56, 6]
                reached: 2
                exchanges: []
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798793783.252287, length: 4.297755479812622}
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
                  conditions: *41
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89989}], [{Expiring: 89988}]], [[{Expiring: 89976}], [{Expiring: 89971}]], [[Absent], [{Expiring: 89990}]], [[{Expiring: 89984}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*6, [{file: redis_shop.py, line: 26, function: null, is_package: false}]]], naming_table: []}
          "5": *57
        failure: null
  unchecked: []
  independent: []
  aborted: null
