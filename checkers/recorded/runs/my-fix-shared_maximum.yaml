Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &36 {slot: A, statement: &1 {Sql: [[SELECT max(id) FROM counters LOCK IN SHARE MODE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [max(id)], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: &6 {Sql: [['INSERT INTO counters VALUES (3, 0)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [max(id)], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [['INSERT INTO counters VALUES (4, 0)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &38 [{id: &12 {actor: A, label: 3114025726, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &13 {actor: A, label: 1164343597, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 3114025726, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 1164343597, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&16 {slot: A, request: POST /shared_maximum, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &15 {slot: B, request: POST /shared_maximum, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &17 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142324.4565334, length: 0.302018404006958}
          changes: &18 [&28 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`counters`", is_view: false}, row: ["3", "0"], count: 1}, {table: *4, row: ["4", "0"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [13884, 15292, 17179, 29575, 33337, 34847, 35507, 36081, 36609, 38049, 41179, 41445, 41661, 41841, 41867, 42709, 44497, 45363, 45623, 46017, 46201, 46875]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &60
        - &25 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &58 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &64 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1799142324.9310617, length: 0.5437915325164795}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *17
        logs: {}
        state:
          clock: {start: 1799142325.618049, length: 0.4965338706970215}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &29 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &30
          - *25
          - *26
          - *27
          events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &32 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &33 [*15]
          endings: &34 {B: *3}
          logs: {}
          state:
            clock: {start: 1799142327.4196181, length: 0.2398228645324707}
            changes: &35 [*28]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1799142327.9305584, length: 0.18399834632873535}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &40
            - *36
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &56 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace: &42
            - *38
            - [&46 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&47 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &43
            - slot: A
              request: POST /shared_maximum
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *15
            endings: &44 {A: &59 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 331, in shared_maximum\n    sql(f\"INSERT INTO counters VALUES ({number + 2 if fixed else number}, 0)\")\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [05/Jan/2027 09:45:27] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:45:27] \"POST /shared_maximum HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142326.4481153, length: 0.8011846542358398}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
              A: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 331, in shared_maximum\n    sql(f\"INSERT INTO counters VALUES ({number + 2 if fixed else number}, 0)\")\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [05/Jan/2027 09:45:28] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:45:28] \"POST /shared_maximum HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142328.241454, length: 0.6376347541809082}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *21
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *38
            - *45
            - [*46, 3]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [*47, 5]
            reached: 1
            exchanges: *24
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142329.1648269, length: 0.5662648677825928}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &50 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &51
          - *36
          - *48
          - *49
          events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &53 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &54 [*16]
          endings: &55 {A: *3}
          logs: {}
          state:
            clock: {start: 1799142330.8959775, length: 0.09323406219482422}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *50
          fault: null
          steps: *51
          events: *52
          trace: *53
          reached: 0
          exchanges: *54
          endings: *55
          logs: {}
          state:
            clock: {start: 1799142331.183386, length: 0.28020787239074707}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *25
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *56, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *58
            - [&62 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&63 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges:
            - slot: B
              request: POST /shared_maximum
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *16
            endings: {A: *3, B: *59}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 331, in shared_maximum\n    sql(f\"INSERT INTO counters VALUES ({number + 2 if fixed else number}, 0)\")\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n127.0.0.1 - - [05/Jan/2027 09:45:30] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:45:30] \"POST /shared_maximum HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142329.8978615, length: 0.7966599464416504}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *60
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *58
            - *61
            - [*62, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [*63, 5]
            reached: 1
            exchanges: *64
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142331.7069385, length: 0.6784951686859131}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
      - window_end: INSERT INTO counters VALUES (3, 0)
        sources:
          was_tried: true
          traces: [[*12, [&65 {file: rows.py, line: 38, function: sql, is_package: false}, &66 {file: rows.py, line: 330, function: shared_maximum, is_package: false}]], [*13, [*65, &67 {file: rows.py, line: 331, function: shared_maximum, is_package: false}]]]
          naming_table: [[3114025726, *66], [1164343597, *67]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
