Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &33 {slot: A, statement: &1 {Sql: [[SELECT likes FROM posts WHERE id = 1, []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [likes], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: &7 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [likes], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &35 [&38 {id: &13 {actor: A, label: 18113354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: &14 {actor: A, label: 3556588673, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 18113354, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &11 {actor: B, label: 3556588673, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744747.5896225, length: 5.662293434143066}
          changes: &17 [&26 {table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", "0"], count: -1}, {table: *5, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [14046, 15543, 21336, 23457, 33429, 33883, 33953, 34725, 35175, 35849, 36053, 36509, 36989, 37859, 39425, 40569, 41629, 41929, 43021, 43189, 43823, 45215]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &69 [&56 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&61 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798744753.288727, length: 5.113537549972534}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798744741.5250616, length: 6.01817512512207}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &27 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &28
          - *23
          - *24
          - *25
          events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &30 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &31 {B: *4}
          logs: {}
          state:
            clock: {start: 1798744765.184644, length: 2.62890362739563}
            changes: &32 [*26, {table: *5, row: ["1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *31
          logs: {}
          state:
            clock: {start: 1798744767.8556492, length: 1.9003427028656006}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744769.7851887, length: 3.8424384593963623}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &65
            - *33
            - &59 {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Error: {message: could not serialize access due to concurrent update, conflict: Serialization}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *35
            - &64 [&39 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &40 [&53 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &41 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&42 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: &43
              A: &54
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/advice.py\", line 81, in <module>\n    globals()[sys.argv[1]]()\n  File \"/locklab/tests/check-app/advice.py\", line 73, in missing_retry\n    cursor.execute(\"UPDATE posts SET likes = %s WHERE id = 1\", [likes + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.SerializationFailure: could not serialize access due to concurrent update\n"
              B: *4
            logs: {}
            state:
              clock: {start: 1798744761.3681061, length: 3.7736663818359375}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *36
            fault: null
            steps:
            - *23
            - &67 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *25
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - [*38, 1]
            - [*39, 0]
            - *40
            - *41
            - [*42, 2]
            reached: 1
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798744773.6580305, length: 2.7685322761535645}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *13, unaffected: []}]}
      - Reference:
          plan: &46 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &47
          - *33
          - *44
          - *45
          events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &49 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &50 {A: *4}
          logs: {}
          state:
            clock: {start: 1798744779.7222161, length: 2.460240125656128}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps: *47
          events: *48
          trace: *49
          reached: 0
          exchanges: []
          endings: *50
          logs: {}
          state:
            clock: {start: 1798744782.207186, length: 2.5382657051086426}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *44
            - *45
            - *51
            - &55 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Ended: B}]
            trace:
            - *35
            - *52
            - [*39, 3]
            - [*53, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: &57
              A: *4
              B: *54
            logs: {}
            state:
              clock: {start: 1798744776.4619503, length: 3.213042736053467}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *51
            - *55
            - *44
            - *45
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - &60 [*56, 1]
            - &62 [&70 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &71 [&63 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *57
            logs: {}
            state:
              clock: {start: 1798744784.776851, length: 3.703996181488037}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *51
            - *58
            - *34
            - *59
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *60
            - [*61, 2]
            - *62
            - [*63, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798744788.524597, length: 4.716469049453735}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *11], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *44
            - *51
            - *55
            - *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *35
            - *64
            - &66 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: []
            endings: *57
            logs: {}
            state:
              clock: {start: 1798744793.2755516, length: 4.624192714691162}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps: *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Ended: A}]
            trace:
            - *35
            - *64
            - *40
            - *66
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798744802.7962348, length: 4.6059253215789795}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *14], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *51
            - *58
            - *59
            - *34
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *60
            - *62
            - [&72 {id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798744807.461669, length: 4.442927837371826}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *37, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: A}, {Ended: B}]
            trace:
            - *69
            - [*70, 2]
            - *71
            - [*72, 1]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *57
            logs: {}
            state:
              clock: {start: 1798744816.1617477, length: 4.762797832489014}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*13, [&74 {file: advice.py, line: 72, function: missing_retry, is_package: false}, &73 {file: advice.py, line: 81, function: null, is_package: false}]], [*14, [&75 {file: advice.py, line: 73, function: missing_retry, is_package: false}, *73]]]
          naming_table: [[18113354, *74], [3556588673, *75]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
