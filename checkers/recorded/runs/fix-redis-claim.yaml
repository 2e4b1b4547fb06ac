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
        - &31 {slot: A, statement: &1 {Redis: {name: GET, text: 'GET wallet:lock', arguments: [!bytes 'wallet:lock'], keys: [[GET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &2 {Redis: {name: SET, text: 'SET wallet:lock taken EX 90', arguments: [!bytes 'wallet:lock', !bytes 'taken', [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: taken}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &12 [&33 [&15 {id: &4 {actor: A, label: 1929611676, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&16 {id: &30 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&17 {id: &3 {actor: B, label: 1929611676, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &13 [&19 {slot: A, request: POST /claim, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, &18 {slot: B, request: POST /claim, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &14 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: yours, stderr: ""}, B: &5 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
        logs: {}
        state:
          clock: {start: 1798830827.485704, length: 0.3278229236602783}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &7 [{key: [0, !bytes 'wallet:lock'], old: null, new: taken, has_ttl: true}]
          expired_keys: []
          ports: &8 [12301, 12514, 14798, 29406, 33125, 33775, 34589, 36999, 37409, 38055, 38281, 39775, 39979, 40051, 40503, 40703, 41595, 44167, 44187, 44575, 44707, 45371]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: taken}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &27 [&46 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &34 {actor: B, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &28 [&35 {slot: B, request: POST /claim, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, {slot: A, request: POST /claim, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &29 {A: *5, B: *6}
        logs: {}
        state:
          clock: {start: 1798830827.862093, length: 0.37245965003967285}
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
          clock: {start: 1798830828.3516753, length: 0.32108139991760254}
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
            clock: {start: 1798830829.4048462, length: 0.2774648666381836}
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
          steps: &20
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: taken}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &44 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &45 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &21 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &22 [[*15, 1], [*16, 2], [*17, 0]]
          reached: 0
          exchanges: &23 [*18, *19]
          endings: *14
          logs: {}
          state:
            clock: {start: 1798830829.733081, length: 0.1701807975769043}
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
            clock: {start: 1798830829.9863777, length: 1.5592429637908936}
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
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *14
          logs: {}
          state:
            clock: {start: 1798830831.604715, length: 0.3827235698699951}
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
            clock: {start: 1798830832.1665194, length: 0.35413527488708496}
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
            plan: &36 {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps: &37
            - *31
            - *32
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &39 [*33, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &40 [*19, *35]
            endings: &41 {A: *6, B: *6}
            logs: {}
            state:
              clock: {start: 1798830828.8648856, length: 0.39228272438049316}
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
          - plan: *36
            fault: null
            steps: *37
            events: *38
            trace: *39
            reached: 1
            exchanges: *40
            endings: *41
            logs: {}
            state:
              clock: {start: 1798830832.6822374, length: 0.35929250717163086}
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
            plan: {order: [B, A], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - *44
            - *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*46, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*35, *19]
            endings: *41
            logs: {}
            state:
              clock: {start: 1798830833.1109362, length: 0.24291777610778809}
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
    follow_ups: [[race, 1, {window_end: 'redis: SET wallet:lock taken EX 90', sources: {was_tried: true, traces: [[*4, [{file: wallet.py, line: 161, function: claim, is_package: false}]], [*30, [{file: wallet.py, line: 163, function: claim, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
