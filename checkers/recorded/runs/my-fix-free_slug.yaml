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
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &37 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'post' FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''post'', 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[SELECT n FROM tags WHERE name = 'post-2' FOR UPDATE, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [['INSERT INTO tags VALUES (''post-2'', 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &24
        - &39 [{id: &13 {actor: A, label: 1125057410, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &14 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 1125057410, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &48 {actor: B, label: 1125057410, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 2526893565, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: POST /free_slug, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &16 {slot: B, request: POST /free_slug, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798864440.3058228, length: 0.22749614715576172}
          changes: &19 [&29 {table: &5 {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [post, "1"], count: 1}, {table: *5, row: [post-2, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [19055, 21972, 23896, 25138, 33777, 34297, 35109, 35127, 35161, 36067, 36907, 37905, 38199, 39859, 40039, 40443, 40819, 41567, 41799, 43637, 43675, 44289]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &62
        - &26 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &60 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &65 {actor: A, label: 1125057410, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &67 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864440.6511369, length: 0.20796847343444824}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864440.9039154, length: 0.15893816947937012}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &30 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &31
          - *26
          - *27
          - *28
          events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &33 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &34 [*16]
          endings: &35 {B: *4}
          logs: {}
          state:
            clock: {start: 1798864441.5959704, length: 0.07305312156677246}
            changes: &36 [*29]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798864441.960486, length: 0.14508461952209473}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &41
            - *37
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &58 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace: &43
            - *39
            - [&47 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&49 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &44
            - slot: A
              request: POST /free_slug
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *16
            endings: &45 {A: &61 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [02/Jan/2027 04:34:01] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:34:01] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864441.195733, length: 0.331773042678833}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [02/Jan/2027 04:34:02] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:34:02] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864442.3281078, length: 0.38542699813842773}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *39
            - *46
            - [*47, 3]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [*49, 6]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864442.807705, length: 0.30312347412109375}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &52 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &53
          - *37
          - *50
          - *51
          events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &55 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &56 [*17]
          endings: &57 {A: *4}
          logs: {}
          state:
            clock: {start: 1798864443.798196, length: 0.12568378448486328}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *52
          fault: null
          steps: *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798864444.0226471, length: 0.09538006782531738}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *26
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *58, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *59
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *60
            - [&64 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&66 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges:
            - slot: B
              request: POST /free_slug
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *17
            endings: {A: *4, B: *61}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [02/Jan/2027 04:34:03] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:34:03] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864443.2120183, length: 0.4940488338470459}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
            steps: *62
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *60
            - *63
            - [*64, 3]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [*66, 6]
            reached: 1
            exchanges: *67
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864444.2202015, length: 0.27408885955810547}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
      - window_end: INSERT INTO tags VALUES ('post', 1)
        sources:
          was_tried: true
          traces: [[*13, [&68 {file: rows.py, line: 38, function: sql, is_package: false}, &69 {file: rows.py, line: 316, function: free_slug, is_package: false}]], [*14, [*68, &70 {file: rows.py, line: 318, function: free_slug, is_package: false}]]]
          naming_table: [[1125057410, *69], [2526893565, *70]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
