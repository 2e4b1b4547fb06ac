Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &31 {slot: A, statement: &9 {Sql: [[SELECT pg_advisory_xact_lock($1), ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &2 {Sql: [[SELECT likes FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [likes], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &8 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: &6 {Sql: [[SELECT pg_advisory_xact_lock($1), ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [likes], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: B, statement: &11 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &37 [&47 {id: &16 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [&48 {id: &17 {actor: A, label: 18113354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &58 [{id: &18 {actor: A, label: 3556588673, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &19 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 18113354, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &14 {actor: B, label: 3556588673, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &20 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744843.7500563, length: 7.69154953956604}
          changes: &21 [&39 {table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", "0"], count: -1}, {table: *5, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [13293, 18799, 22196, 22202, 34689, 35659, 37485, 37717, 38721, 39267, 39951, 40525, 41769, 41909, 42245, 42437, 43369, 44505, 44697, 45739, 46167, 46787]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - &41 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &30
        - &65 [&67 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &66 [&68 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&69 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *20
        logs: {}
        state:
          clock: {start: 1798744851.495637, length: 6.449831485748291}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: []
        endings: *20
        logs: {}
        state:
          clock: {start: 1798744836.4914205, length: 7.20473051071167}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *20
          logs: {}
          state:
            clock: {start: 1798744865.5793846, length: 5.391527891159058}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *20
          logs: {}
          state:
            clock: {start: 1798744871.0267096, length: 5.3452348709106445}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - *33
            - *34
            - &56 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *37
            - *38
            - [&49 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &50 [&59 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &51 [&60 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &52 [&62 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&53 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &54 [&61 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744862.0902028, length: 3.4499170780181885}
              changes: &55 [*39, {table: *5, row: ["1", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps:
            - *41
            - *42
            - &63 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - *45
            - *46
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
            trace:
            - [*47, 1]
            - [*48, 2]
            - [*49, 0]
            - *50
            - *51
            - *52
            - [*53, 3]
            - *54
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744876.4161732, length: 4.056734561920166}
              changes: *55
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *17, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - *33
            - *36
            - *34
            - *56
            - *57
            - *35
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *37
            - *38
            - *58
            - [*49, 4]
            - [*59, 5]
            - [*60, 6]
            - [*61, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744884.905502, length: 5.207914352416992}
              changes: *55
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *56
            - *57
            - *35
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *37
            - [*49, 2]
            - [*59, 3]
            - [*60, 4]
            - [*62, 5]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*53, 6]
            - *54
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744890.2135346, length: 5.624623775482178}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *43
            - *44
            - *42
            - *63
            - *64
            - *46
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *65
            - *66
            - [&70 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&71 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&72 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&78 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&79 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &80 [&73 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744895.9262931, length: 5.92606520652771}
              changes: *55
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *34
            - *56
            - *57
            - *35
            - *32
            - *33
            - *36
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - &76 [*67, 1]
            - [*68, 2]
            - [*69, 3]
            - &77 [*70, 0]
            - [*71, 5]
            - [*72, 6]
            - [*73, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744901.946709, length: 5.14091157913208}
              changes: *55
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *34
            - *74
            - *32
            - *33
            - *36
            - *75
            - *35
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *76
            - *77
            - [*71, 3]
            - [*72, 4]
            - [*78, 5]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*79, 6]
            - *80
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798744907.1233523, length: 4.813540458679199}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*17, [&82 {file: advice.py, line: 64, function: different_keys, is_package: false}, &81 {file: advice.py, line: 81, function: null, is_package: false}]], [*18, [&83 {file: advice.py, line: 65, function: different_keys, is_package: false}, *81]]]
          naming_table: [[18113354, *82], [3556588673, *83]]
        fix: {Tried: [{ForUpdate: 18113354}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
