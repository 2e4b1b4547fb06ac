Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[find_or_create, find_or_create], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: A, statement: &1 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &4 {Sql: [[INSERT INTO tags (name) VALUES ('sql'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &21
        - &34 [{id: &8 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: &33 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &22 [&11 {slot: A, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &10 {slot: B, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &12 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745261.5545561, length: 1.2531554698944092}
          changes: [{table: &13 {name: tags, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, {name: name, is_key: false, data_type: varchar, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: ["2", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [19415, 22051, 25276, 27272, 33549, 36081, 37719, 39335, 39573, 39767, 40271, 42137, 42455, 43093, 43469, 44387, 44521, 44923, 45263, 46081, 46255, 46407]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &26 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745262.9064822, length: 1.0447044372558594}
          changes: [{table: *13, row: ["3", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - *16
        - *17
        - *18
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745255.0557148, length: 2.22402024269104}
          changes: [{table: *13, row: ["1", sql], count: 1}]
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
          plan: &27 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &28
          - *23
          - *24
          - *25
          events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &30 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &31 [*10]
          endings: &32 {B: *2}
          logs: {}
          state:
            clock: {start: 1798745265.3732536, length: 0.7234196662902832}
            changes: [{table: *13, row: ["6", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745266.2804492, length: 1.0623550415039062}
            changes: [{table: *13, row: ["7", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps: &36
            - *16
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &48 {Error: {message: Duplicate entry 'sql' for key 'name', conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &37 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &38
            - *34
            - &55 [&50 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &59 [&51 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &61 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &39 [{slot: A, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *10]
            endings: &40 {A: &52 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'sql' for key 'name'\")\n127.0.0.1 - - [31/Dec/2026 19:27:45] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745264.0749705, length: 1.1633474826812744}
              changes: [{table: *13, row: ["4", sql], count: 1}]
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
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: *39
            endings: *40
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'sql' for key 'name'\")\n127.0.0.1 - - [31/Dec/2026 19:27:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745267.4678936, length: 1.4483184814453125}
              changes: [{table: *13, row: ["8", sql], count: 1}]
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
      - {Window: [[error, 1], {opener: *8, unaffected: []}]}
      - Reference:
          plan: &41 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &42
          - *16
          - *17
          - *18
          events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &44 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &45 [*11]
          endings: &46 {A: *2}
          logs: {}
          state:
            clock: {start: 1798745271.1046653, length: 0.6593635082244873}
            changes: [{table: *13, row: ["12", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *41
          fault: null
          steps: *42
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *46
          logs: {}
          state:
            clock: {start: 1798745271.892052, length: 0.7262265682220459}
            changes: [{table: *13, row: ["13", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *16
            - *17
            - *18
            - *47
            - &53 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *48, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - *49
            - [*50, 3]
            - [*51, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &56 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &57 [*11, {slot: B, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &58 {A: *2, B: *52}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'sql' for key 'name'\")\n127.0.0.1 - - [31/Dec/2026 19:27:50] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745269.1115916, length: 1.8723931312561035}
              changes: [{table: *13, row: ["10", sql], count: 1}]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*33, *26], swaps_workers: false}
            fault: null
            steps:
            - *16
            - *17
            - *47
            - *53
            - *18
            - *54
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - *55
            - &60 [{id: *33, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *57
            endings: *58
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'sql' for key 'name'\")\n127.0.0.1 - - [31/Dec/2026 19:27:54] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745272.8501627, length: 1.8041422367095947}
              changes: [{table: *13, row: ["14", sql], count: 1}]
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*33, *7], swaps_workers: false}
            fault: null
            steps: *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *34
            - *55
            - *59
            - *60
            - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *61, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *39
            endings: *40
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.IntegrityError: (1062, \"Duplicate entry 'sql' for key 'name'\")\n127.0.0.1 - - [31/Dec/2026 19:27:58] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745276.4516926, length: 2.320101022720337}
              changes: [{table: *13, row: ["18", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
          traces: [[*8, [{file: server.py, line: 44, function: one, is_package: false}, &63 {file: server.py, line: 121, function: find_or_create, is_package: false}, &62 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*33, [&64 {file: server.py, line: 122, function: find_or_create, is_package: false}, *62]]]
          naming_table: [[1189659449, *63], [3171763663, *64]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
