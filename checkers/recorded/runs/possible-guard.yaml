Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &10 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &11
        - &41 {slot: A, statement: &1 {Redis: {name: GET, text: 'GET redeemed:7', arguments: [!bytes 'redeemed:7'], keys: [[GET, !bytes 'redeemed:7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: &2 {Redis: {name: GET, text: GET amount, arguments: [!bytes 'amount'], keys: [[GET, !bytes 'amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: &3 {Redis: {name: SET, text: 'SET redeemed:7 50', arguments: [!bytes 'redeemed:7', [53, 48]], keys: [[SET, !bytes 'redeemed:7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &13 [&44 [&22 {id: &5 {actor: A, label: 3376723987, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &45 [&23 {id: &55 {actor: A, label: 4212957390, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&24 {id: &40 {actor: A, label: 3742944439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&25 {id: &4 {actor: B, label: 3376723987, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &14 [&27 {slot: A, request: POST /guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}, &26 {slot: B, request: POST /guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":false}\n"}]
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"ok\":true}\n", stderr: ""}, B: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"ok\":false}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798829948.1541455, length: 0.21731281280517578}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &8 [{key: [0, !bytes 'redeemed:7'], old: null, new: "50", has_ttl: false}]
          expired_keys: []
          ports: &9 [12805, 21156, 24636, 29888, 32929, 34077, 34299, 34951, 36297, 38581, 38835, 39303, 39513, 40097, 41135, 43925, 44091, 44479, 44809, 46039, 46197, 46835]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &32 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &19 [&36 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], &37 [{id: &46 {actor: B, label: 4212957390, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&38 {id: &47 {actor: B, label: 3742944439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&39 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [&48 {slot: B, request: POST /guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}, {slot: A, request: POST /guard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":false}\n"}]
        endings: &21 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798829948.3814094, length: 0.0939490795135498}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      - plan: *10
        fault: null
        steps: *11
        events: *12
        trace: *13
        reached: 0
        exchanges: *14
        endings: *15
        logs: {}
        state:
          clock: {start: 1798829948.4850311, length: 0.12076091766357422}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829948.8753705, length: 0.16773676872253418}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829949.7009702, length: 0.18771624565124512}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829949.9336119, length: 0.19472503662109375}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps: &28
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &65 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &29 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &30 [[*22, 1], [*23, 2], [*24, 3], [*25, 0]]
          reached: 0
          exchanges: &31 [*26, *27]
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829950.199047, length: 0.11000251770019531}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829950.3171723, length: 1.2372081279754639}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829951.626447, length: 0.1566910743713379}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
          trace: [*36, *37, [*38, 3], [*39, 2]]
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829951.8377962, length: 0.11427903175354004}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &49 {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps: &50
            - *41
            - *42
            - *43
            - &56 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &51 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &52
            - *44
            - *45
            - [&59 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&60 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&61 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&62 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &53 [*27, *48]
            endings: &54 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798829948.6984558, length: 0.1436607837677002}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *53
            endings: *54
            logs: {}
            state:
              clock: {start: 1798829951.9754143, length: 0.09587502479553223}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*55], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *42
            - *56
            - *57
            - *58
            - *43
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *44
            - [*59, 2]
            - [*60, 3]
            - [*61, 4]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*62, 5]
            reached: 1
            exchanges: *53
            endings: *54
            logs: {}
            state:
              clock: {start: 1798829952.3179774, length: 0.161942720413208}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*47], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - *35
            - *63
            - *64
            - *65
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *36
            - *37
            - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*48, *27]
            endings: *54
            logs: {}
            state:
              clock: {start: 1798829952.5660057, length: 0.1424119472503662}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, [{file: server.py, line: 16, function: guard, is_package: false}]], [*40, [{file: server.py, line: 18, function: guard, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
