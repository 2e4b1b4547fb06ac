Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &18 {slot: A, statement: &2 {Redis: {name: WATCH, text: WATCH login, arguments: [!bytes 'login'], keys: [[WATCH, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &3 {Redis: {name: GET, text: GET login, arguments: [!bytes 'login'], keys: [[GET, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: light}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &20 {Redis: {name: EXEC, text: MULTI; SET login dark; EXEC, arguments: [!bytes 'login', !bytes 'dark'], keys: [[SET, !bytes 'login']], script_hash: null, parts: [SET]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: &1 {Redis: {name: DEL, text: DEL login, arguments: [!bytes 'login'], keys: [[DEL, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &14 [&23 [{id: &5 {actor: A, label: 1554987000, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &24 [{id: &6 {actor: A, label: 3462940711, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &17 {actor: A, label: 1935375326, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &4 {actor: B, label: 3656885614, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &15 [{slot: A, request: POST /deleted_key/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &7 {slot: B, request: POST /deleted_key/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &16 {A: {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793657.0299847, length: 0.08650898933410645}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &9 [{key: [0, !bytes 'login'], old: light, new: null, has_ttl: false}]
          expired_keys: []
          ports: &10 [14368, 20492, 23173, 26491, 33219, 33279, 33649, 34749, 35341, 35989, 36763, 37083, 37309, 38223, 38409, 38783, 42335, 43579, 46001, 46589, 46763, 46819]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &22 {Redis: {name: EXEC, text: MULTI; EXEC, arguments: [], keys: [], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &25 {actor: A, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*7, &26 {slot: A, request: POST /deleted_key/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &27 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *8}
        logs: {}
        state:
          clock: {start: 1798793657.124733, length: 0.10601568222045898}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: *15
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793657.2388866, length: 0.1521761417388916}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *18
            - *19
            - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - *18
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *23
            - *24
            - [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: {actor: A, label: 1554987000, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: {actor: A, label: 3462940711, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: [*26, *7]
            endings: *27
            logs: {}
            state:
              clock: {start: 1798793657.426205, length: 0.06150317192077637}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
