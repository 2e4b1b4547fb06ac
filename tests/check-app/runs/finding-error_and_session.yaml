Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[error_and_session, error_and_session], false]
    progress: {coverage: {run: [6, 14], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &26 {slot: A, statement: &2 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Sql: [[INSERT INTO tags (name) VALUES ('sql'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &9 {Sql: [[UPDATE sessions SET agent = 'browser' WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &8 {Sql: [[UPDATE sessions SET agent = 'browser' WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &33
        - &48 [{id: &13 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: &47 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &80 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: A, label: 1200152048, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &10 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 1200152048, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &34 [&17 {slot: A, request: 'POST /error_and_session?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &16 {slot: B, request: 'POST /error_and_session?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &18 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:57:22] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:57:22] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592242.544041, length: 0.2550947666168213}
          changes:
          - &19 {table: &4 {name: sessions, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: agent, is_key: false, data_type: "", is_generated: false}], quoted: public.sessions, is_view: false}, row: ["1", browser], count: 1}
          - &20 {table: *4, row: ["1", login], count: -1}
          - &21 {table: *4, row: ["2", browser], count: 1}
          - &22 {table: *4, row: ["2", login], count: -1}
          - {table: &23 {name: tags, columns: [*5, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", sql], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [12426, 23987, 25933, 28840, 32955, 33151, 33317, 34075, 34823, 34969, 35807, 36893, 36945, 38033, 38819, 39971, 40403, 41019, 41151, 44265, 45535, 46281]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &70 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &75 [{id: &39 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &84 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &88 [*16, *17]
        endings: *18
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:57:23] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:57:22] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592242.8371959, length: 0.24278903007507324}
          changes:
          - *19
          - *20
          - *21
          - *22
          - {table: *23, row: ["3", sql], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - *26
        - *27
        - *28
        - *29
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - *31
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *18
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:57:18] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:57:18] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592237.9080253, length: 0.2884488105773926}
          changes:
          - *19
          - *20
          - *21
          - *22
          - {table: *23, row: ["1", sql], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &40 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &41
          - *35
          - *36
          - *37
          - *38
          events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &43 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *39, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &44 [*16]
          endings: &45 {B: *3}
          logs: &46 {B: "127.0.0.1 - - [30/Dec/2026 00:57:24] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592243.850785, length: 0.2319791316986084}
            changes:
            - *21
            - *22
            - {table: *23, row: ["6", sql], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: *46
          state:
            clock: {start: 1798592244.1323838, length: 0.25693440437316895}
            changes:
            - *21
            - *22
            - {table: *23, row: ["7", sql], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &49 {order: [A, B], pauses: [*47], swaps_workers: false}
            fault: null
            steps: &50
            - *26
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &63 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: &51 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &52
            - *48
            - &92 [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &98 [&66 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &104 [&81 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&82 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &78 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&83 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &53 [&79 {slot: A, request: 'POST /error_and_session?buyer=1', status: 500, location: null, is_dropped: false, body: []}, *16]
            endings: &54 {A: &67 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:23] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:23] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592243.1360085, length: 0.6481244564056396}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["4", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *53
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:25] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:24] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592244.4773571, length: 0.6942331790924072}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["8", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *53
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:25] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:25] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592245.200291, length: 0.47122907638549805}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["10", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &55 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &56
          - *26
          - *27
          - *28
          - *29
          events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &58 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *47, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &59 [*17]
          endings: &60 {A: *3}
          logs: &61 {A: "127.0.0.1 - - [30/Dec/2026 00:57:26] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592246.3948765, length: 0.2060074806213379}
            changes:
            - *19
            - *20
            - {table: *23, row: ["14", sql], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *55
          fault: null
          steps: *56
          events: *57
          trace: *58
          reached: 0
          exchanges: *59
          endings: *60
          logs: *61
          state:
            clock: {start: 1798592246.6678443, length: 0.18276548385620117}
            changes:
            - *19
            - *20
            - {table: *23, row: ["15", sql], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *62
            - &90 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *63, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &91 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *48
            - *64
            - [*65, 3]
            - [*66, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: &71 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &93 [*17, &72 {slot: B, request: 'POST /error_and_session?buyer=2', status: 500, location: null, is_dropped: false, body: []}]
            endings: &73 {A: *3, B: *67}
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:57:26] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:26] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592245.7437403, length: 0.6160180568695068}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["12", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps: &100
            - *35
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *63, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *69
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *70
            - &96 [&76 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &101 [&77 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&85 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&86 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *71, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&87 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &103 [*72, *17]
            endings: *73
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:57:27] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:27] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592246.9206786, length: 0.49544858932495117}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["16", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *74
            - &94 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *63, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - &95 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *70
            - *75
            - [*76, 3]
            - [*77, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *78, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &97 [*16, *79]
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:27] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:27] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592247.4942257, length: 0.5201807022094727}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["18", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *29
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *48
            - *64
            - *80
            - [*65, 4]
            - [*81, 5]
            - [*82, 6]
            - [*83, 3]
            reached: 1
            exchanges: *34
            endings: *18
            logs: &89 {A: "127.0.0.1 - - [30/Dec/2026 00:57:28] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:57:28] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798592248.0867221, length: 0.37500810623168945}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["20", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *38
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *69
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *70
            - *75
            - *84
            - [*76, 4]
            - [*85, 5]
            - [*86, 6]
            - [*87, 3]
            reached: 1
            exchanges: *88
            endings: *18
            logs: *89
            state:
              clock: {start: 1798592248.5019639, length: 0.24252867698669434}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["21", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*47, *39], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *62
            - *90
            - *28
            - *29
            - *91
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *48
            - *92
            - &99 [{id: *47, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&105 {id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *71, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&106 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *93
            endings: *73
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:57:29] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:29] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592248.8026588, length: 0.6332929134368896}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["22", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39, *47], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *74
            - *94
            - *37
            - *38
            - *95
            - *69
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *70
            - *96
            - &102 [{id: *39, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *78, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *97
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:30] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:30] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592250.2351105, length: 0.5207808017730713}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["26", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*47, *11], swaps_workers: false}
            fault: null
            steps: *50
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *48
            - *92
            - *98
            - *99
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *78, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *53
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:31] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:31] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592251.43925, length: 0.7249794006347656}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["30", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 11
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39, *14], swaps_workers: false}
            fault: null
            steps: *100
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *70
            - *96
            - *101
            - *102
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *71, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *103
            endings: *73
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:57:32] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:32] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592252.2381492, length: 0.7006511688232422}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["32", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*47, *12], swaps_workers: false}
            fault: null
            steps: *50
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *48
            - *92
            - *98
            - *104
            - *99
            - [{id: *78, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [*105, 7]
            - [*106, 5]
            reached: 2
            exchanges: *53
            endings: *54
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 112, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:57:34] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:57:34] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592254.321223, length: 0.4263122081756592}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["38", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 15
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
          traces:
          - [*13, [{file: server.py, line: 43, function: one, is_package: false}, &109 {file: server.py, line: 106, function: find_or_create, is_package: false}, &107 {file: server.py, line: 112, function: error_and_session, is_package: false}, &108 {file: server.py, line: 207, function: do_POST, is_package: false}]]
          - [*47, [&110 {file: server.py, line: 107, function: find_or_create, is_package: false}, *107, *108]]
          naming_table: [[1189659449, *109], [3171763663, *110]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
