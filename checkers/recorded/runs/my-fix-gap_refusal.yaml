Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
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
        - &27 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new' FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &17
        - &29 [{id: &8 {actor: A, label: 1125057410, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &26 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 1125057410, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &18 [&45 {slot: A, request: POST /gap_refusal, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /gap_refusal, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &19 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793710.3771152, length: 0.4806063175201416}
          changes: &12 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13664, 19941, 27048, 29236, 32965, 33713, 35383, 35447, 35465, 35681, 36653, 37237, 37455, 37683, 37711, 38789, 39069, 39337, 39589, 40653, 42609, 44903]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &41 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &23
        - &44 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: &30 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &24 [&31 {slot: B, request: POST /gap_refusal, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /gap_refusal, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &25 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793710.9758928, length: 0.4427347183227539}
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
        exchanges: *18
        endings: *19
        logs: {}
        state:
          clock: {start: 1798793711.55502, length: 0.3894007205963135}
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
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798793712.7474873, length: 0.5087375640869141}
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
            plan: &32 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps: &33
            - *27
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &42 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: &34 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace: &35
            - *29
            - [&39 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &40 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &36
            - slot: A
              request: POST /gap_refusal
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *31
            endings: &37 {A: &46 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *11}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 161, in gap_refusal\n    return claim_tag() if fixed else not tag(\"lock\") and insert_tag()\n                                                         ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [01/Jan/2027 08:55:12] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:12] \"POST /gap_refusal HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793712.0598407, length: 0.5135548114776611}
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
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *36
            endings: *37
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 161, in gap_refusal\n    return claim_tag() if fixed else not tag(\"lock\") and insert_tag()\n                                                         ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [01/Jan/2027 08:55:13] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:13] \"POST /gap_refusal HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793713.3764462, length: 0.44759702682495117}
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
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *29
            - *38
            - [*39, 3]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - *40
            reached: 1
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793713.9399958, length: 0.3687705993652344}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - *41
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *42, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *44
            - [&48 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &49 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges:
            - slot: B
              request: POST /gap_refusal
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *45
            endings: {A: *11, B: *46}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 161, in gap_refusal\n    return claim_tag() if fixed else not tag(\"lock\") and insert_tag()\n                                                         ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [01/Jan/2027 08:55:14] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:14] \"POST /gap_refusal HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793714.4878807, length: 0.518768310546875}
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
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps: *21
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *44
            - *47
            - [*48, 3]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - *49
            reached: 1
            exchanges: *24
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793715.1018221, length: 0.40874409675598145}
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
      - window_end: INSERT INTO tags VALUES ('new', 1)
        sources:
          was_tried: true
          traces: [[*8, [&50 {file: rows.py, line: 38, function: sql, is_package: false}, &52 {file: rows.py, line: 97, function: tag, is_package: false}, &51 {file: rows.py, line: 161, function: gap_refusal, is_package: false}]], [*26, [*50, &53 {file: rows.py, line: 101, function: insert_tag, is_package: false}, *51]]]
          naming_table: [[1125057410, *52], [1125057410, *51], [2526893565, *53], [2526893565, *51]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
