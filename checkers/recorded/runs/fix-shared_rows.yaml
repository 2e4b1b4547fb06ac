Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &28 {slot: A, statement: &1 {Sql: [[SELECT max(n) FROM (SELECT n FROM counters FOR SHARE) AS locked, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [max], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &29 {Sql: [[UPDATE counters SET n = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [max], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &32 [{id: &8 {actor: A, label: 3072377616, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: &27 {actor: A, label: 84547509, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 3072377616, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &17 [&48 {slot: A, request: POST /shared_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /shared_rows, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1799142641.5414212, length: 0.326171875}
          changes: &19 [{table: &2 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *2, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [13514, 14394, 14686, 23450, 33081, 33427, 33767, 33931, 34507, 35769, 35999, 36215, 36285, 37439, 37461, 37707, 38551, 38855, 41211, 42061, 44695, 46429]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &44 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &30 {Sql: [[UPDATE counters SET n = 1 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &23
        - &47 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: &33 {actor: B, label: 84547509, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &24 [&34 {slot: B, request: POST /shared_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /shared_rows, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &25 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1799142641.8861184, length: 0.2644946575164795}
          changes: &26 [{table: *2, row: ["2", "0"], count: -1}, {table: *2, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1799142642.2191696, length: 0.3097038269042969}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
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
            clock: {start: 1799142643.30124, length: 0.4567372798919678}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps: &36
            - *28
            - {slot: A, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &45 {Error: {message: deadlock detected, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: &37 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &38
            - *32
            - [&42 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [&43 {id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &39
            - slot: A
              request: POST /shared_rows
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *34
            endings: &40 {A: &49 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *11}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 348, in shared_rows\n    return bool(sql(f\"UPDATE counters SET n = 1 WHERE id = {BUYER}\"))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14851 waits for ShareLock on transaction 758; blocked by process 14865.\nProcess 14865 waits for ShareLock on transaction 757; blocked by process 14851.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,10) in relation \"counters\"\n127.0.0.1 - - [05/Jan/2027 09:50:42] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:50:42] \"POST /shared_rows HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142642.6225126, length: 0.6174395084381104}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
              A: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 348, in shared_rows\n    return bool(sql(f\"UPDATE counters SET n = 1 WHERE id = {BUYER}\"))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14851 waits for ShareLock on transaction 766; blocked by process 14865.\nProcess 14865 waits for ShareLock on transaction 765; blocked by process 14851.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,16) in relation \"counters\"\n127.0.0.1 - - [05/Jan/2027 09:50:44] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:50:44] \"POST /shared_rows HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142643.8612597, length: 0.567476749420166}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *14
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *32
            - *41
            - [*42, 3]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*43, 4]
            reached: 1
            exchanges: *17
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142644.5293276, length: 0.38648247718811035}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: B, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *45, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *47
            - [&51 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [&52 {id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges:
            - slot: B
              request: POST /shared_rows
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *48
            endings: {A: *11, B: *49}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 348, in shared_rows\n    return bool(sql(f\"UPDATE counters SET n = 1 WHERE id = {BUYER}\"))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14865 waits for ShareLock on transaction 774; blocked by process 14851.\nProcess 14851 waits for ShareLock on transaction 773; blocked by process 14865.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,23) in relation \"counters\"\n127.0.0.1 - - [05/Jan/2027 09:50:45] code 500, message Internal Server Error\n127.0.0.1 - - [05/Jan/2027 09:50:45] \"POST /shared_rows HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1799142644.9451659, length: 0.5914688110351562}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
            - *47
            - *50
            - [*51, 3]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*52, 4]
            reached: 1
            exchanges: *24
            endings: *25
            logs: {}
            state:
              clock: {start: 1799142645.6119027, length: 0.3385622501373291}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
      - window_end: UPDATE counters SET n = 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*8, [&53 {file: rows.py, line: 38, function: sql, is_package: false}, &54 {file: rows.py, line: 346, function: shared_rows, is_package: false}]], [*27, [*53, &55 {file: rows.py, line: 348, function: shared_rows, is_package: false}]]]
          naming_table: [[3072377616, *54], [84547509, *55]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
