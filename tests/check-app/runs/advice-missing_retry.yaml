Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &27
        - &19 {slot: A, statement: &1 {Sql: [[SELECT likes FROM posts WHERE id = 1, []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [likes], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &7 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [likes], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &29
        - &52 [&34 {id: &13 {actor: A, label: 18113354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&48 {id: &14 {actor: A, label: 3556588673, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 18113354, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &11 {actor: B, label: 3556588673, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798582073.2360163, length: 2.324500560760498}
          changes: &17 [&22 {table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", "0"], count: -1}, {table: *5, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12399, 18213, 22883, 24568, 34329, 34951, 35219, 38343, 38969, 39227, 39803, 39925, 39937, 40115, 40467, 40963, 42941, 43701, 44789, 44867, 45067, 45361]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &23 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798582075.575842, length: 2.7054266929626465}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &40
        - *19
        - *20
        - *21
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &42 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &43 {A: *4}
        logs: {}
        state:
          clock: {start: 1798582078.2953782, length: 1.271806240081787}
          changes: &26 [*22, {table: *5, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &30
        - *23
        - *24
        - *25
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &32 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &33 {B: *4}
        logs: {}
        state:
          clock: {start: 1798582079.5745897, length: 1.2410099506378174}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *27
        events: *28
        trace: *29
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798582080.823325, length: 2.952012538909912}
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
          plan: {order: [B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582088.4889247, length: 2.6312131881713867}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582091.1358843, length: 5.558077812194824}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582096.7132273, length: 4.9875710010528564}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*14]}
            fault: null
            steps: &36
            - *23
            - &44 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &46 {Error: {message: could not serialize access due to concurrent update, conflict: Serialization}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *25
            events: &37 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &38
            - &47 [*34, 1]
            - &49 [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &58 [&50 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: &39
              A: &51
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/advice.py\", line 81, in <module>\n    globals()[sys.argv[1]]()\n  File \"/locklab/tests/check-app/advice.py\", line 73, in missing_retry\n    cursor.execute(\"UPDATE posts SET likes = %s WHERE id = 1\", [likes + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.SerializationFailure: could not serialize access due to concurrent update\n"
              B: *4
            logs: {}
            state:
              clock: {start: 1798582085.6626644, length: 2.792754650115967}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: []
            endings: *39
            logs: {}
            state:
              clock: {start: 1798582101.72521, length: 3.407083511352539}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: []
            endings: *39
            logs: {}
            state:
              clock: {start: 1798582105.1572292, length: 2.8021042346954346}
              changes: *26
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
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: []
          endings: *43
          logs: {}
          state:
            clock: {start: 1798582110.2801309, length: 2.3107147216796875}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *23
            - *44
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *46, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Ended: B}]
            trace:
            - *47
            - [*48, 2]
            - *49
            - [*50, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: &54
              A: *4
              B: *51
            logs: {}
            state:
              clock: {start: 1798582107.9837656, length: 2.2717342376708984}
              changes: *26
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
            plan: {order: [A, B], pauses: [*14, *11]}
            fault: null
            steps:
            - *19
            - *20
            - &55 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *52
            - &57 [*53, 2]
            - &59 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: []
            endings: *54
            logs: {}
            state:
              clock: {start: 1798582112.6133459, length: 2.9928336143493652}
              changes: *26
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12]}
            fault: null
            steps:
            - *19
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *46, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Ended: A}]
            trace:
            - *52
            - *57
            - *58
            - *59
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *39
            logs: {}
            state:
              clock: {start: 1798582118.8432999, length: 3.458625078201294}
              changes: *26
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
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 18113354, occurrence: 0}, [&61 {file: advice.py, line: 72, function: missing_retry, is_package: false}, &60 {file: advice.py, line: 81, function: null, is_package: false}]], [{actor: A, label: 3556588673, occurrence: 0}, [&62 {file: advice.py, line: 73, function: missing_retry, is_package: false}, *60]]]
          naming_table: [[18113354, *61], [3556588673, *62]]
        fix: Untried
  unchecked: []
  aborted: null
