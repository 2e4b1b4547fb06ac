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
        - &26 {slot: A, statement: &1 {Redis: {name: GET, text: GET quote, arguments: [!bytes 'quote'], keys: [[GET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Redis: {name: GET, text: GET amount, arguments: [!bytes 'amount'], keys: [[GET, !bytes 'amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Redis: {name: SET, text: SET quote 50, arguments: [!bytes 'quote', [53, 48]], keys: [[SET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &13 [&30 [&22 {id: &5 {actor: A, label: 3827917470, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &31 [&23 {id: &49 {actor: A, label: 4212957390, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&24 {id: &39 {actor: A, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&25 {id: &4 {actor: B, label: 3827917470, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &14 [&42 {slot: A, request: POST /lasting_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"amount\":\"50\",\"cached\":false}\n"}, {slot: B, request: POST /lasting_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"amount\":\"50\",\"cached\":true}\n"}]
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"amount\":\"50\",\"cached\":false}\n", stderr: ""}, B: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"amount\":\"50\",\"cached\":true}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798829948.2741058, length: 0.1378486156463623}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &8 [{key: [0, !bytes 'quote'], old: null, new: "50", has_ttl: false}]
          expired_keys: []
          ports: &9 [26503, 26957, 28292, 29490, 32989, 33221, 33351, 33909, 34889, 36853, 37255, 37275, 38289, 39129, 39377, 40677, 41317, 42561, 44205, 45543, 45935, 46543]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &57 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &19 [&33 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], &60 [&34 {id: &40 {actor: B, label: 4212957390, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&35 {id: &41 {actor: B, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&36 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [&38 {slot: B, request: POST /lasting_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"amount\":\"50\",\"cached\":false}\n"}, &37 {slot: A, request: POST /lasting_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"amount\":\"50\",\"cached\":true}\n"}]
        endings: &21 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798829948.4271157, length: 0.0941762924194336}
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
          clock: {start: 1798829948.5458064, length: 0.12935757637023926}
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
            clock: {start: 1798829948.9928882, length: 0.07340621948242188}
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
            clock: {start: 1798829949.659767, length: 0.16255831718444824}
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
            clock: {start: 1798829949.8830225, length: 0.17498493194580078}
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
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*22, 1], [*23, 2], &32 [*24, 3], [*25, 0]]
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829950.113574, length: 0.11165595054626465}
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
            clock: {start: 1798829950.2498019, length: 1.195359706878662}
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
          steps:
          - *26
          - *27
          - *28
          - *29
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
          trace: [*30, *31, *32, [*25, 2]]
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829951.5001688, length: 0.14654827117919922}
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
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*33, [*34, 2], [*35, 3], [*36, 1]]
          reached: 0
          exchanges: [*37, *38]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829951.7153528, length: 0.16191577911376953}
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
            plan: &43 {order: [A, B], pauses: [*39], swaps_workers: false}
            fault: null
            steps: &44
            - *26
            - *27
            - *29
            - &50 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &45 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &46
            - *30
            - *31
            - [&53 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &47 [*42, *38]
            endings: &48 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798829948.7984278, length: 0.1586899757385254}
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
          - plan: *43
            fault: null
            steps: *44
            events: *45
            trace: *46
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798829951.9128015, length: 0.09446954727172852}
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
            plan: {order: [A, B], pauses: [*49], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *50
            - *51
            - *52
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *30
            - [*53, 2]
            - [*54, 3]
            - [*55, 4]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*56, 5]
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798829952.2128704, length: 0.14052915573120117}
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
            plan: {order: [B, A], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *57
            - *58
            - *59
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *33
            - *60
            - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*38, *42]
            endings: *48
            logs: {}
            state:
              clock: {start: 1798829952.4238176, length: 0.1428513526916504}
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
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, [{file: server.py, line: 24, function: lasting_cache, is_package: false}]], [*39, [{file: server.py, line: 27, function: lasting_cache, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
