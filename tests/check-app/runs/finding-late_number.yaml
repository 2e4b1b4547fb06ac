Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[late_number, late_number], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &36 {slot: A, statement: &1 {Sql: [[SELECT max(id) FROM admins, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [max], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: &6 {Sql: [[INSERT INTO admins VALUES ($1), ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [max], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[INSERT INTO admins VALUES ($1), ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &38 [{id: &12 {actor: A, label: 610408131, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &56 [{id: &13 {actor: A, label: 2203858998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 610408131, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 2203858998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&16 {slot: A, request: POST /late_number, status: 200, location: null, is_dropped: false, body: []}, &15 {slot: B, request: POST /late_number, status: 200, location: null, is_dropped: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798594587.7422364, length: 0.1417222023010254}
          changes: &18 [&28 {table: &4 {name: admins, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.admins, is_view: false}, row: ["3"], count: 1}, {table: *4, row: ["4"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [13096, 14826, 18431, 27608, 32891, 32935, 33725, 34009, 34609, 35335, 37085, 37349, 39245, 40337, 43911, 44205, 44217, 44707, 45003, 45187, 45913, 46321]
          delay_queues: []
          has_unread_keys: false
      - plan: &69 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &70
        - &25 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &71 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &72
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &73 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798594587.8950677, length: 0.10906529426574707}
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
          clock: {start: 1798594583.428896, length: 0.10611581802368164}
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
            clock: {start: 1798594588.3096642, length: 0.05008053779602051}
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
            clock: {start: 1798594588.3699439, length: 0.04626154899597168}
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
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &55 {Error: {message: duplicate key value violates unique constraint "admins_pkey", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &42
            - *38
            - &62 [&57 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &66 [&58 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &68 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &43 [{slot: A, request: POST /late_number, status: 500, location: null, is_dropped: false, body: []}, *15]
            endings: &44 {A: &59 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs: &45
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 261, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 151, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [30/Dec/2026 01:36:28] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798594588.0287476, length: 0.2723841667175293}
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
            logs: *45
            state:
              clock: {start: 1798594588.429119, length: 0.2466418743133545}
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
      - Reference:
          plan: &48 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &49
          - *36
          - *46
          - *47
          events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &51 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &52 [*16]
          endings: &53 {A: *3}
          logs: {}
          state:
            clock: {start: 1798594588.9475095, length: 0.029171466827392578}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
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
            clock: {start: 1798594588.9857993, length: 0.028948545455932617}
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
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *36
            - *46
            - *47
            - *54
            - &60 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *38
            - *56
            - [*57, 3]
            - [*58, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &63 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &64 [*16, {slot: B, request: POST /late_number, status: 500, location: null, is_dropped: false, body: []}]
            endings: &65 {A: *3, B: *59}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 261, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 151, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [30/Dec/2026 01:36:28] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798594588.686444, length: 0.2530782222747803}
              changes: *35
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *10], swaps_workers: false}
            fault: null
            steps:
            - *36
            - *46
            - *54
            - *60
            - *47
            - *61
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *38
            - *62
            - &67 [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *63, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *64
            endings: *65
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 261, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 151, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [30/Dec/2026 01:36:29] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798594589.0244732, length: 0.23162508010864258}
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *11], swaps_workers: false}
            fault: null
            steps: *40
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *38
            - *62
            - *66
            - *67
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *68, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *43
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 261, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 151, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [30/Dec/2026 01:36:29] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798594589.52556, length: 0.30453038215637207}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *69
          fault: null
          steps: *70
          events: *71
          trace: *72
          reached: 0
          exchanges: *73
          endings: *17
          logs: {}
          state:
            clock: {start: 1798594590.7585847, length: 0.09746050834655762}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*12, [{file: server.py, line: 44, function: one, is_package: false}, &75 {file: server.py, line: 150, function: late_number, is_package: false}, &74 {file: server.py, line: 261, function: do_POST, is_package: false}]], [*13, [&76 {file: server.py, line: 151, function: late_number, is_package: false}, *74]]]
          naming_table: [[610408131, *75], [2203858998, *76]]
        fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}
  unchecked: []
  independent: []
  aborted: null
