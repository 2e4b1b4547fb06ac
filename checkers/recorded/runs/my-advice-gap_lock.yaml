Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &28 {slot: A, statement: &1 {Sql: [[SELECT id FROM posts WHERE id = 2 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &4 {Sql: [['INSERT INTO posts VALUES (2, 0)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &17
        - &30 [&37 {id: &9 {actor: A, label: 1567755859, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&38 {id: &27 {actor: A, label: 269630087, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: B, label: 1567755859, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798793884.2906222, length: 10.829436540603638}
          changes: &12 [{table: {name: posts, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: likes, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`posts`", is_view: false}, row: ["2", "0"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14183, 19969, 27342, 29740, 33119, 33493, 33599, 34783, 35907, 36381, 37773, 37795, 39445, 39989, 40193, 42145, 44001, 44115, 44401, 44517, 44847, 45753]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &52
        - &18 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - &53 [&50 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &54 [{id: &21 {actor: B, label: 269630087, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793895.4320214, length: 7.73760199546814}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793874.0710897, length: 9.89475131034851}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &22 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &23
          - *18
          - *19
          - *20
          events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &25 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &26 {B: *2}
          logs: {}
          state:
            clock: {start: 1798793913.0363603, length: 2.5779597759246826}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798793915.7520437, length: 1.8869457244873047}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps: &32
            - *28
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &49 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: &33 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace: &34
            - *30
            - [&39 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &40 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: &35
              A: &51
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/advice.py\", line 82, in <module>\n    globals()[sys.argv[1]]()\n  File \"/locklab/tests/check-app/advice.py\", line 37, in gap_lock\n    cursor.execute(\"INSERT INTO posts VALUES (2, 0)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n"
              B: *2
            logs: {}
            state:
              clock: {start: 1798793907.132279, length: 5.780684471130371}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: []
            endings: *35
            logs: {}
            state:
              clock: {start: 1798793917.7498083, length: 4.364446401596069}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *20
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 0}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - [*37, 1]
            - [*38, 2]
            - [*39, 0]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - *40
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793922.192241, length: 2.900805950164795}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &43 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &44
          - *28
          - *41
          - *42
          events: &45 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &46 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &47 {A: *2}
          logs: {}
          state:
            clock: {start: 1798793928.3365045, length: 1.2761974334716797}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *44
          events: *45
          trace: *46
          reached: 0
          exchanges: []
          endings: *47
          logs: {}
          state:
            clock: {start: 1798793929.63712, length: 1.4955999851226807}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *48
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *49, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *42
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - [*50, 1]
            - [&55 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &56 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings:
              A: *2
              B: *51
            logs: {}
            state:
              clock: {start: 1798793925.3082979, length: 2.960259437561035}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *52
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *53
            - *54
            - [*55, 3]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - *56
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793931.213527, length: 2.663543701171875}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - deadlock
      - 1
      - window_end: INSERT INTO posts VALUES (2, 0)
        sources:
          was_tried: true
          traces: [[*9, [&58 {file: advice.py, line: 36, function: gap_lock, is_package: false}, &57 {file: advice.py, line: 82, function: null, is_package: false}]], [*27, [&59 {file: advice.py, line: 37, function: gap_lock, is_package: false}, *57]]]
          naming_table: [[1567755859, *58], [269630087, *59]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
