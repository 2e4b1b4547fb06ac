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
      - plan: &8 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &9
        - {slot: A, statement: &1 {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 stock", arguments: [!bytes "\n        if tonumber(redis.call('GET', KEYS[1])) < 1 then return 0 end\n        redis.call('DECR', KEYS[1])\n        return 1", [49], !bytes 'stock'], keys: [[EVAL, !bytes 'stock']], script_hash: "0d27c3c6d800a116cd29c0d535f797b47c56272f", parts: [d69bcdbf24b06138]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &10 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &11 [[{id: &3 {actor: A, label: 1353397810, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &2 {actor: B, label: 1353397810, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &12 [{slot: A, request: POST /short_lease/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /short_lease/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &13 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &4 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798794479.9601057, length: 0.30289721488952637}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &6 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &7 [15007, 15132, 26045, 28544, 33689, 34949, 36079, 37741, 39087, 39161, 39201, 40043, 41051, 41183, 44561, 44609, 44937, 45007, 45627, 45799, 46357, 46621]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [&15 {slot: B, request: POST /short_lease/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &14 {slot: A, request: POST /short_lease/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &16 {A: *4, B: *5}
        logs: {}
        state:
          clock: {start: 1798794480.316042, length: 0.40668463706970215}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *6
          expired_keys: []
          ports: *7
          delay_queues: []
          has_unread_keys: false
      - plan: *8
        fault: null
        steps: *9
        events: *10
        trace: *11
        reached: 0
        exchanges: *12
        endings: *13
        logs: {}
        state:
          clock: {start: 1798794480.7662163, length: 0.43071436882019043}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *6
          expired_keys: []
          ports: *7
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*3], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *3, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*14, *15]
            endings: *16
            logs: {}
            state:
              clock: {start: 1798794481.3510582, length: 0.4849681854248047}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *6
              expired_keys: []
              ports: *7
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
