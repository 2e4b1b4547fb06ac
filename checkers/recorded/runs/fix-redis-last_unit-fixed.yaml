Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &20 {slot: A, statement: &1 {Redis: {name: WATCH, text: WATCH stock, arguments: [!bytes 'stock'], keys: [[WATCH, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &3 {Redis: {name: EXEC, text: MULTI; SET stock 0; EXEC, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: [SET]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &4 {Redis: {name: EXEC, text: MULTI; EXEC, arguments: [], keys: [], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &16
        - &23 [{id: &7 {actor: A, label: 3734453543, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [{id: &8 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &19 {actor: A, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 3734453543, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &35 {actor: B, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &17 [&37 {slot: A, request: POST /last_unit/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &36 {slot: B, request: POST /last_unit/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793610.9562569, length: 0.39165496826171875}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &12 [13247, 16106, 19777, 22975, 33607, 33947, 35225, 36999, 37149, 39077, 40513, 40575, 41353, 41481, 41911, 42399, 42809, 43177, 44801, 46159, 46773, 46817]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &33 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: B, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &26 {actor: A, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &54 [&28 {slot: B, request: POST /last_unit/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &27 {slot: A, request: POST /last_unit/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &29 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798793611.3951905, length: 0.2961573600769043}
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
        endings: *18
        logs: {}
        state:
          clock: {start: 1798793611.7640471, length: 0.4559481143951416}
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
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - &39 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *23
            - *24
            - &42 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &52 {actor: A, label: 3734453543, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &53 {actor: A, label: 548722868, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*27, *28]
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793612.3860621, length: 0.5211117267608643}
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - &47 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *33
            - *34
            - &50 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &51 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &44 {actor: B, label: 3734453543, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &45 {actor: B, label: 548722868, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*36, *37]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793613.702159, length: 0.5931870937347412}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19, *25], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - *38
            - *22
            - *39
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *40
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *23
            - *24
            - *42
            - *43
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *45, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *17
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793615.0786455, length: 0.46831488609313965}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25, *19], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *46
            - *32
            - *47
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *33
            - *34
            - *50
            - *51
            - [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *53, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *54
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793617.5814266, length: 0.4163665771484375}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
