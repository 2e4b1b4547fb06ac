Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  - operations: [[late_number, late_number], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &36 {slot: A, statement: &1 {Sql: [[SELECT max(id) FROM admins, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [max], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &6 {Sql: [[INSERT INTO admins VALUES ($1), ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [max], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[INSERT INTO admins VALUES ($1), ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &38 [{id: &12 {actor: A, label: 610408131, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: &13 {actor: A, label: 2203858998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 610408131, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 2203858998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&16 {slot: A, request: POST /late_number, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &15 {slot: B, request: POST /late_number, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745367.247524, length: 0.6399929523468018}
          changes: &18 [&28 {table: &4 {name: admins, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.admins, is_view: false}, row: ["3"], count: 1}, {table: *4, row: ["4"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [12154, 18590, 25228, 26275, 34051, 34655, 35217, 36185, 37841, 38213, 38223, 38359, 38453, 40717, 40913, 41935, 43195, 43997, 44185, 45089, 46095, 46385]
          delay_queues: []
          has_unread_keys: false
      - plan: &68 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &69
        - &25 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &70 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &71
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &72 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745367.974369, length: 0.4607963562011719}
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
          clock: {start: 1798745362.7074232, length: 0.42919135093688965}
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
            clock: {start: 1798745369.2811024, length: 0.32042574882507324}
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
            clock: {start: 1798745369.723536, length: 0.42888879776000977}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745370.2456942, length: 0.5302529335021973}
            changes: *18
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
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &54 {Error: {message: duplicate key value violates unique constraint "admins_pkey", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &42
            - *38
            - &61 [&56 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &65 [&57 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &67 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &43 [{slot: A, request: POST /late_number, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: &44 {A: &58 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 165, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:29] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745368.5448034, length: 0.6580061912536621}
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
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 165, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:31] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745370.8555844, length: 0.584545373916626}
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
      - {Window: [[error, 1], {opener: *12, unaffected: []}]}
      - Reference:
          plan: &47 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &48
          - *36
          - *45
          - *46
          events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &50 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &51 [*16]
          endings: &52 {A: *3}
          logs: {}
          state:
            clock: {start: 1798745372.5035622, length: 0.2685353755950928}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps: *48
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798745372.8476193, length: 0.36432671546936035}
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
            - *45
            - *46
            - *53
            - &59 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *54, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *38
            - *55
            - [*56, 3]
            - [*57, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &62 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &63 [*16, {slot: B, request: POST /late_number, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &64 {A: *3, B: *58}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 165, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:32] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745371.5707746, length: 0.8464529514312744}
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
            - *45
            - *53
            - *59
            - *46
            - *60
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *38
            - *61
            - &66 [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *62, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *63
            endings: *64
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 165, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:34] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745373.341955, length: 0.8293306827545166}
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
            - *61
            - *65
            - *66
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *67, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *43
            endings: *44
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 165, in late_number\n    db.execute(\"INSERT INTO admins VALUES (%s)\", [last + 1])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"admins_pkey\"\nDETAIL:  Key (id)=(3) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:35] \"POST /late_number HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745375.0614467, length: 0.9854252338409424}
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
          plan: *68
          fault: null
          steps: *69
          events: *70
          trace: *71
          reached: 0
          exchanges: *72
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745389.4703736, length: 0.36003589630126953}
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
          traces: [[*12, [{file: server.py, line: 44, function: one, is_package: false}, &74 {file: server.py, line: 164, function: late_number, is_package: false}, &73 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*13, [&75 {file: server.py, line: 165, function: late_number, is_package: false}, *73]]]
          naming_table: [[610408131, *74], [2203858998, *75]]
        fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}
  unchecked: []
  independent: []
  aborted: null
