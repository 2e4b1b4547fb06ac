Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - {slot: A, statement: &4 {Redis: {name: EVAL, text: "EVAL redis.call('DECR', \u2026 2 checking savings", arguments: [!bytes 'redis.call(''DECR'', KEYS[1]) return redis.call(''INCR'', KEYS[2])', [50], !bytes 'checking', !bytes 'savings'], keys: [[EVAL, !bytes 'checking']], script_hash: "7cb60d95f1d9556f9a7ee7b292a90e6c9db8d467", parts: [e71e6ad34c72d690]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &2 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 2 checking savings", arguments: [!bytes 'return redis.call(''GET'', KEYS[1]) + redis.call(''GET'', KEYS[2])', [50], !bytes 'checking', !bytes 'savings'], keys: [[EVAL, !bytes 'checking']], script_hash: f18d3d793916e36d0190b2df2092383385a0d1a0, parts: ["6ab5ed49c2391e33"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "18"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &3 {Redis: {name: SET, text: SET total 18, arguments: [!bytes 'total', [49, 56]], keys: [[SET, !bytes 'total']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &16 [[{id: &7 {actor: A, label: 1400025149, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &5 {actor: B, label: 1751732155, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1], [{id: &6 {actor: B, label: 2810115296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &17 [&9 {slot: A, request: POST /read_skew/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &8 {slot: B, request: POST /read_skew/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &10 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798793683.7137172, length: 0.32120227813720703}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'checking'], old: "9", new: "8", has_ttl: false}, {key: [0, !bytes 'savings'], old: "9", new: "10", has_ttl: false}, {key: [0, !bytes 'total'], old: null, new: "18", has_ttl: false}]
          expired_keys: []
          ports: &12 [12105, 12766, 22526, 22753, 33375, 33575, 34725, 35219, 37069, 38131, 39303, 39977, 40203, 40267, 42921, 43229, 43791, 44821, 45449, 45471, 46415, 46513]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "18"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&19 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &20 [*8, *9]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798793684.1286535, length: 0.28835487365722656}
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
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *10
        logs: {}
        state:
          clock: {start: 1798793684.6204643, length: 0.2816047668457031}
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
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps: *18
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*19, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *20
            endings: *10
            logs: {}
            state:
              clock: {start: 1798793685.130272, length: 0.26311612129211426}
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
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
