Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_guard], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_guard"
    headers: [[host, !bytes "127.0.0.1:12987"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Redis: {name: GET, text: GET ticket, arguments: [!bytes 'ticket'], keys: [[GET, !bytes 'ticket']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &14 {Call: {name: GET /tickets, text: 'stub: GET /tickets'}}, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &15 {Redis: {name: SET, text: SET ticket admitted EX 600, arguments: [!bytes 'ticket', !bytes 'admitted', [69, 88], !bytes "600"], keys: [[SET, !bytes 'ticket']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &6 {Redis: {name: INCRBY, text: INCRBY scans 1, arguments: [!bytes 'scans', [49]], keys: [[INCRBY, !bytes 'scans']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 4157019606, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 132547669, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &9 {actor: A, label: 1185671306, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: A, label: 143595995, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&11 {slot: A, request: POST /broken_guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"admitted\":true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'scans'], old: null, new: "1", has_ttl: false}, &13 {key: [0, !bytes 'ticket'], old: null, new: admitted, has_ttl: true}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /broken_guard, POST /broken_guard], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - *1
        - *2
        - *3
        - *4
        - &32 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: admitted}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &34 [&26 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&27 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &72 [&28 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&29 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&30 {id: &16 {actor: B, label: 4157019606, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &31 [{id: &17 {actor: B, label: 143595995, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [*11, {slot: B, request: POST /broken_guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"admitted\":false}"}]
        endings: &18 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798776556.6688025, length: 0.13228154182434082}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &19 [{key: [0, !bytes 'scans'], old: null, new: "2", has_ttl: false}, *13]
          expired_keys: []
          ports: &20 [13600, 18507, 18989, 23161, 33099, 34219, 35111, 35829, 35933, 35997, 36359, 36923, 37537, 37845, 41775, 42197, 42379, 42949, 43463, 45047, 45359, 46117]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *14, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: admitted}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &45 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&46 {id: &53 {actor: B, label: 132547669, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&47 {id: &54 {actor: B, label: 1185671306, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&49 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &51 [&55 {slot: B, request: POST /broken_guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"admitted\":true}"}, {slot: A, request: POST /broken_guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"admitted\":false}"}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798776556.835113, length: 0.13709664344787598}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *19
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1798776558.038493, length: 0.09969520568847656}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: admitted}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *2
          - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*26, 1]
          - &35 [*27, 2]
          - &36 [*28, 3]
          - &37 [*29, 4]
          - [*30, 0]
          - *31
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1798776558.2135975, length: 0.15456771850585938}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1798776558.402304, length: 1.2502174377441406}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *1
          - *32
          - *2
          - *3
          - *4
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *34
          - *35
          - *36
          - *37
          - [*30, 1]
          - *31
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1798776559.8002174, length: 0.17362380027770996}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *38
          fault: null
          steps:
          - *39
          - *40
          - *41
          - *42
          - *43
          - *44
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
          trace:
          - *45
          - [*46, 2]
          - [*47, 3]
          - [*48, 4]
          - [*49, 1]
          - *50
          reached: 0
          exchanges: *51
          endings: *18
          logs: {}
          state:
            clock: {start: 1798776559.995493, length: 0.1527097225189209}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &57
            - *1
            - *2
            - *3
            - &61 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *14, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &58 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &59
            - *34
            - *52
            - [&66 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&67 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&68 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&69 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&70 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &71 [&74 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &60 [*11, *55]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798776557.042191, length: 0.32988500595092773}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *56
            fault: null
            steps: *57
            events: *58
            trace: *59
            reached: 1
            exchanges: *60
            endings: *18
            logs: {}
            state:
              clock: {start: 1798776560.2287757, length: 0.3639099597930908}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *61
            - *62
            - *63
            - *64
            - *3
            - *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *34
            - [*66, 2]
            - [*67, 3]
            - [*68, 4]
            - &73 [*69, 5]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*70, 6]
            - *71
            reached: 1
            exchanges: *60
            endings: *18
            logs: {}
            state:
              clock: {start: 1798776560.9359648, length: 0.3288428783416748}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *65
            - *32
            - *64
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *34
            - *52
            - *72
            - [*66, 4]
            - *73
            - [*74, 3]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798776561.3725467, length: 0.19809794425964355}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*7, [{file: server.py, line: 158, function: broken_guard, is_package: false}]], [*9, [{file: server.py, line: 161, function: broken_guard, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
