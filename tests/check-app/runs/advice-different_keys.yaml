Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &33
        - &23 {slot: A, statement: &9 {Sql: [[SELECT pg_advisory_xact_lock($1), ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT likes FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [likes], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &8 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &6 {Sql: [[SELECT pg_advisory_xact_lock($1), ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [likes], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &11 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &35
        - &41 [&49 {id: &16 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&50 {id: &17 {actor: A, label: 18113354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &59 [{id: &18 {actor: A, label: 3556588673, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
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
          clock: {start: 1798582073.7241096, length: 2.2418625354766846}
          changes: &21 [&27 {table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", "0"], count: -1}, {table: *5, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [12561, 14540, 20224, 21720, 35373, 35769, 35877, 35985, 36153, 37789, 38747, 40053, 40409, 40863, 40951, 41549, 42159, 42291, 42339, 43435, 43873, 44333]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &36
        - &28 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &38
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
          clock: {start: 1798582075.9773254, length: 2.9907045364379883}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &74
        - *23
        - *24
        - *25
        - *26
        events: &75 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &76 [[{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &77 {A: *4}
        logs: {}
        state:
          clock: {start: 1798582078.9843824, length: 1.1662158966064453}
          changes: &32 [*27, {table: *5, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &78
        - *28
        - *29
        - *30
        - *31
        events: &79 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &80 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &81 {B: *4}
        logs: {}
        state:
          clock: {start: 1798582080.156607, length: 1.4021172523498535}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *33
        events: *34
        trace: *35
        reached: 0
        exchanges: []
        endings: *20
        logs: {}
        state:
          clock: {start: 1798582081.580911, length: 3.2993621826171875}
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *20
          logs: {}
          state:
            clock: {start: 1798582089.27438, length: 5.441344738006592}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: []
          endings: *20
          logs: {}
          state:
            clock: {start: 1798582094.7515225, length: 7.89775276184082}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *20
          logs: {}
          state:
            clock: {start: 1798582102.690799, length: 5.116885423660278}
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
            plan: &43 {order: [A, B], pauses: [*18]}
            fault: null
            steps: &44
            - *23
            - *24
            - *25
            - *39
            - &57 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *26
            events: &45 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &46
            - *41
            - *42
            - [&51 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &52 [&60 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &53 [&61 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &54 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&55 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &56 [&62 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582086.3021672, length: 2.948056697845459}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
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
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582107.823292, length: 2.4560225009918213}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          - plan: *43
            fault: null
            steps:
            - *28
            - *47
            - &63 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - *31
            - *48
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
            trace:
            - [*49, 1]
            - [*50, 2]
            - [*51, 0]
            - *52
            - *53
            - *54
            - [*55, 3]
            - *56
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582110.2879653, length: 2.723221778869629}
              changes: *32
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *39
            - *57
            - *58
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *41
            - *42
            - *59
            - [*51, 4]
            - [*60, 5]
            - [*61, 6]
            - [*62, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582113.0312788, length: 2.43437123298645}
              changes: *32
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
            plan: {order: [B, A], pauses: [*14]}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *47
            - *63
            - *64
            - *48
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *65
            - *66
            - [&70 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&71 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&72 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&73 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582115.4727829, length: 3.3556339740753174}
              changes: *32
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
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *23
            - *39
            - *57
            - *58
            - *40
            - *24
            - *25
            - *26
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - [*67, 1]
            - [*68, 2]
            - [*69, 3]
            - [*70, 0]
            - [*71, 5]
            - [*72, 6]
            - [*73, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *20
            logs: {}
            state:
              clock: {start: 1798582118.8509593, length: 3.740417957305908}
              changes: *32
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
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *74
          events: *75
          trace: *76
          reached: 0
          exchanges: []
          endings: *77
          logs: {}
          state:
            clock: {start: 1798582137.9218328, length: 5.168776750564575}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *78
          events: *79
          trace: *80
          reached: 0
          exchanges: []
          endings: *81
          logs: {}
          state:
            clock: {start: 1798582143.1413927, length: 4.523188829421997}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 18113354, occurrence: 0}, [&83 {file: advice.py, line: 64, function: different_keys, is_package: false}, &82 {file: advice.py, line: 81, function: null, is_package: false}]], [{actor: A, label: 3556588673, occurrence: 0}, [&84 {file: advice.py, line: 65, function: different_keys, is_package: false}, *82]]]
          naming_table: [[18113354, *83], [3556588673, *84]]
        fix: {Tried: [{ForUpdate: 18113354}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
