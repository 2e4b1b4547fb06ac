Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /toggle_watch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/toggle_watch"
    headers: [[host, !bytes "127.0.0.1:18365"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &17 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &18
      - &1 {slot: A, statement: &4 {Redis: {name: WATCH, text: WATCH followers, arguments: [!bytes 'followers'], keys: [[WATCH, !bytes 'followers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &5 {Redis: {name: SISMEMBER, text: SISMEMBER followers ann, arguments: [!bytes 'followers', !bytes 'ann'], keys: [[SISMEMBER, !bytes 'followers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &11 {Redis: {name: EXEC, text: MULTI; SADD followers ann; EXEC, arguments: [!bytes 'followers', !bytes 'ann'], keys: [[SADD, !bytes 'followers']], script_hash: null, parts: [SADD]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &19 [[{id: &6 {actor: A, label: 2577405950, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2602967002, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &8 {actor: A, label: 10812348, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &20 [&9 {slot: A, request: POST /toggle_watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"follows\":true}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &21 [{key: [0, !bytes 'followers'], old: null, new: [ann], has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /toggle_watch, POST /toggle_watch], false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - *3
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &12 {Redis: {name: EXEC, text: MULTI; SREM followers ann; EXEC, arguments: [!bytes 'followers', !bytes 'ann'], keys: [[SREM, !bytes 'followers']], script_hash: null, parts: [SREM]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &23 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: B, label: 2577405950, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &14 {actor: B, label: 2602967002, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &34 {actor: B, label: 3482329601, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &35 [*9, {slot: B, request: POST /toggle_watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"follows\":false}"}]
        endings: &15 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798775073.761627, length: 0.3331279754638672}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: []
          expired_keys: []
          ports: &16 [12933, 15962, 19914, 19920, 32865, 33347, 33875, 34915, 35257, 36781, 37839, 38945, 39185, 40485, 40719, 41293, 42569, 42745, 43193, 43937, 44315, 45967]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: B, label: 10812348, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &26 {actor: A, label: 3482329601, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [&28 {slot: B, request: POST /toggle_watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"follows\":true}"}, &27 {slot: A, request: POST /toggle_watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"follows\":false}"}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798775074.152254, length: 0.22866249084472656}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *19
          reached: 0
          exchanges: *20
          endings: {A: *10}
          logs: {}
          state:
            clock: {start: 1798775074.501142, length: 0.1677684783935547}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *21
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - &29 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *1
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *23
            - *24
            - &32 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &33 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: {actor: A, label: 2577405950, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: {actor: A, label: 2602967002, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*27, *28]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798775075.5765963, length: 0.5185468196868896}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8, *25], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *22
            - *29
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *23
            - *24
            - *32
            - *33
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: {actor: B, label: 2577405950, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: {actor: B, label: 2602967002, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *35
            endings: *15
            logs: {}
            state:
              clock: {start: 1798775076.8484948, length: 0.41243839263916016}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
