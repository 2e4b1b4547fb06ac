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
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &30 {slot: A, statement: &2 {Sql: [[INSERT INTO likes VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: &3 {Sql: [[UPDATE posts SET likes = likes + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &18
        - &34 [{id: &9 {actor: A, label: 1408625534, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [{id: &10 {actor: A, label: 4287120954, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 1408625534, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 4287120954, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &12 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793903.9431868, length: 7.620692014694214}
          changes: &13
          - {table: &22 {name: likes, columns: [{name: post, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`likes`", is_view: false}, row: ["1"], count: 2}
          - &23 {table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: likes, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`posts`", is_view: false}, row: ["1", "0"], count: -1}
          - {table: *5, row: ["1", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12872, 13494, 14082, 27009, 33111, 33207, 34481, 34571, 34631, 36353, 36985, 37797, 40937, 41001, 43413, 44267, 44413, 45807, 45909, 46027, 46269, 46343]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &57
        - &19 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &55 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793911.7121768, length: 5.401920318603516}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793894.3379009, length: 9.539952516555786}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &24 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &25
          - *19
          - *20
          - *21
          events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &27 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &28 {B: *4}
          logs: {}
          state:
            clock: {start: 1798793923.5129225, length: 2.8001410961151123}
            changes: &29
            - {table: *22, row: ["1"], count: 1}
            - *23
            - {table: *5, row: ["1", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798793926.383787, length: 1.5878043174743652}
            changes: *29
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *30
            - &36 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &51 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *34
            - [&37 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &38 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&39 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &40 [&43 {id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings: &41
              A: &56
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/advice.py\", line 82, in <module>\n    globals()[sys.argv[1]]()\n  File \"/locklab/tests/check-app/advice.py\", line 44, in lock_upgrade\n    cursor.execute(\"UPDATE posts SET likes = likes + 1 WHERE id = 1\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n"
              B: *4
            logs: {}
            state:
              clock: {start: 1798793920.5529828, length: 2.9160268306732178}
              changes: *29
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps:
            - *30
            - *31
            - *36
            - *32
            - *33
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *34
            - [*37, 1]
            - *38
            - [*39, 2]
            - *40
            reached: 1
            exchanges: []
            endings: *41
            logs: {}
            state:
              clock: {start: 1798793928.0076854, length: 1.658087968826294}
              changes: *29
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *16
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - *42
            - [*37, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [*43, 5]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793929.6957316, length: 1.893362283706665}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &46 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &47
          - *30
          - *44
          - *45
          events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &49 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &50 {A: *4}
          logs: {}
          state:
            clock: {start: 1798793933.901253, length: 1.6434197425842285}
            changes: *29
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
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
            clock: {start: 1798793935.5679533, length: 1.4471378326416016}
            changes: *29
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *51, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            - *53
            - *54
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *55
            - [&59 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&60 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: []
            endings:
              A: *4
              B: *56
            logs: {}
            state:
              clock: {start: 1798793931.6759157, length: 2.204453706741333}
              changes: *29
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
            steps: *57
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *55
            - *58
            - [*59, 3]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [*60, 5]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793937.0535014, length: 2.5232834815979004}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
      - window_end: UPDATE posts SET likes = likes + 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*9, [&62 {file: advice.py, line: 43, function: lock_upgrade, is_package: false}, &61 {file: advice.py, line: 82, function: null, is_package: false}]], [*10, [&63 {file: advice.py, line: 44, function: lock_upgrade, is_package: false}, *61]]]
          naming_table: [[1408625534, *62], [4287120954, *63]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
