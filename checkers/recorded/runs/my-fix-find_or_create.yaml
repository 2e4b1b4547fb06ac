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
    progress: {coverage: {run: [6, 10], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &35 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &5 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &21
        - &38 [{id: &10 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &56 [{id: &34 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &57 [{id: &11 {actor: A, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &7 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &13 {slot: B, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &15 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793746.5517302, length: 0.18206381797790527}
          changes: &16 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [15265, 23368, 27272, 27541, 33121, 33521, 35533, 35875, 36041, 36753, 36771, 37387, 37649, 39739, 39745, 41265, 41489, 41669, 41931, 42113, 42463, 45137]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &63 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [{id: &27 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &69 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793746.7559743, length: 0.1721961498260498}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793746.9551463, length: 0.186812162399292}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &28 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &29
          - *23
          - *24
          - *25
          - *26
          events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &31 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &32 [*13]
          endings: &33 {B: *3}
          logs: {}
          state:
            clock: {start: 1798793747.727253, length: 0.16400980949401855}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798793747.936944, length: 0.10946536064147949}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps: &40
            - *35
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &55 {Error: {message: Duplicate entry 'new' for key 'PRIMARY', conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
            trace: &42
            - *38
            - &76 [&58 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &78 [&59 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &79 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &72 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &43
            - &73
              slot: A
              request: POST /find_or_create
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *13
            endings: &44 {A: &60 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:47] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:47] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793747.25176, length: 0.41089892387390137}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:48] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793748.1047804, length: 0.3587517738342285}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *10, unaffected: []}]}
      - Reference:
          plan: &48 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &49
          - *35
          - *45
          - *46
          - *47
          events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &51 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *34, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &52 [*14]
          endings: &53 {A: *3}
          logs: {}
          state:
            clock: {start: 1798793749.2116694, length: 0.1364586353302002}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *48
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *52
          endings: *53
          logs: {}
          state:
            clock: {start: 1798793749.411924, length: 0.10508227348327637}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *45
            - *46
            - *47
            - *54
            - &74 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &75 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
            trace:
            - *38
            - *56
            - *57
            - [*58, 4]
            - [*59, 5]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: &64 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &77
            - *14
            - &65
              slot: B
              request: POST /find_or_create
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: &66 {A: *3, B: *60}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:48] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793748.5757008, length: 0.586357831954956}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27], swaps_workers: false}
            fault: null
            steps: &85
            - *23
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *55, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Ended: B}]
            trace:
            - *63
            - &83 [&70 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &86 [&71 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &87 [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &89
            - *65
            - *14
            endings: *66
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:50] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:50] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793750.0999553, length: 0.48343348503112793}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *67
            - &81 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *63
            - *68
            - *69
            - [*70, 4]
            - [*71, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *72, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &84
            - *13
            - *73
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:51] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:51] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793750.7298856, length: 0.6034471988677979}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34, *27], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *45
            - *54
            - *74
            - *46
            - *47
            - *75
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Ended: B}]
            trace:
            - *38
            - *76
            - &80 [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *64, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: *77
            endings: *66
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:52] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:52] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793752.2397647, length: 0.6084680557250977}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34, *9], swaps_workers: false}
            fault: null
            steps: *40
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *38
            - *76
            - *78
            - *79
            - *80
            - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *72, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: *43
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:54] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:54] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793753.8761606, length: 0.8175382614135742}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27, *34], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *67
            - *81
            - *25
            - *26
            - *82
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace:
            - *63
            - *83
            - &88 [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *72, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: *84
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:57] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:57] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793756.819999, length: 0.6041839122772217}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27, *12], swaps_workers: false}
            fault: null
            steps: *85
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: A}, {Answered: 6}, {Ended: B}]
            trace:
            - *63
            - *83
            - *86
            - *87
            - *88
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *64, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: *89
            endings: *66
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 168, in find_or_create\n    insert_tag(fixed and ignore)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'new' for key 'PRIMARY'\")\n127.0.0.1 - - [01/Jan/2027 08:55:58] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:55:58] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793758.3761077, length: 0.6431267261505127}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 14
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*10, [&90 {file: rows.py, line: 38, function: sql, is_package: false}, &91 {file: rows.py, line: 97, function: tag, is_package: false}, &92 {file: rows.py, line: 167, function: find_or_create, is_package: false}]], [*34, [*90, &93 {file: rows.py, line: 101, function: insert_tag, is_package: false}, &94 {file: rows.py, line: 168, function: find_or_create, is_package: false}]]]
          naming_table: [[1961847766, *91], [1961847766, *92], [2526893565, *93], [2526893565, *94]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
