Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &10
        - &15 {slot: A, statement: &1 {Redis: {name: SISMEMBER, text: SISMEMBER buyers ann, arguments: [!bytes 'buyers', !bytes 'ann'], keys: [[SISMEMBER, !bytes 'buyers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &2 {Redis: {name: SADD, text: SADD buyers ann, arguments: [!bytes 'buyers', !bytes 'ann'], keys: [[SADD, !bytes 'buyers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &12 [&18 [{id: &4 {actor: A, label: 710026639, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&19 {id: &30 {actor: A, label: 3619539862, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&20 {id: &3 {actor: B, label: 710026639, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &13 [&32 {slot: A, request: POST /one_per_user, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /one_per_user, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &14 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &5 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793669.7910185, length: 0.3117709159851074}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &7 [{key: [0, !bytes 'buyers'], old: null, new: [ann], has_ttl: false}]
          expired_keys: []
          ports: &8 [15973, 25298, 28485, 29183, 32929, 33125, 33369, 33967, 34587, 36439, 36499, 36727, 38577, 41365, 41989, 42277, 42849, 43455, 43803, 43961, 44675, 45331]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &27 [&41 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &31 {actor: B, label: 3619539862, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &28 [&33 {slot: B, request: POST /one_per_user, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /one_per_user, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &29 {A: *5, B: *6}
        logs: {}
        state:
          clock: {start: 1798793670.2133183, length: 0.5433080196380615}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps: *10
        events: *11
        trace: *12
        reached: 0
        exchanges: *13
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793670.8224897, length: 0.24104785919189453}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793671.5236351, length: 0.18183302879333496}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps: &21
          - *15
          - *16
          - *17
          events: &22 [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &23 [*18, [*19, 2], [*20, 1]]
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793671.7547576, length: 0.1674485206604004}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793671.9571466, length: 1.2990341186523438}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793673.2925203, length: 0.23714542388916016}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *29
          logs: {}
          state:
            clock: {start: 1798793673.6357992, length: 0.23239541053771973}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps: &35
            - *15
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &37 [*18, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &38 [*32, *33]
            endings: &39 {A: *6, B: *6}
            logs: {}
            state:
              clock: {start: 1798793671.1166177, length: 0.1858222484588623}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793673.9320722, length: 0.23217320442199707}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31], swaps_workers: false}
            fault: null
            steps:
            - *40
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*41, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*33, *32]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793674.2769659, length: 0.3079957962036133}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: 'redis: SADD buyers ann'
        sources:
          was_tried: true
          traces:
          - [*4, [{file: keys.py, line: 88, function: null, is_package: false}, {file: keys.py, line: 67, function: attempt, is_package: false}, &42 {file: keys.py, line: 74, function: check_and_write, is_package: false}, &43 {file: keys.py, line: 86, function: one_per_user, is_package: false}]]
          - [*30, [{file: keys.py, line: 89, function: null, is_package: false}, {file: keys.py, line: 71, function: attempt, is_package: false}, *42, *43]]
          naming_table: []
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
