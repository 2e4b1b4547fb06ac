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
  - operations: [[stamped_row, stamped_row], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: A, statement: &1 {Sql: [[SELECT buyer FROM totals WHERE buyer = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [buyer], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745407"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [buyer], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &17 [&29 [{id: &7 {actor: A, label: 3110440639, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &26 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 3110440639, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &18 [&9 {slot: A, request: POST /stamped_row, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &8 {slot: B, request: POST /stamped_row, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &10 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745407.4802225, length: 0.5251710414886475}
          changes: [{table: &11 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "1798745407"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [16554, 19830, 21158, 24141, 33979, 35147, 36107, 37771, 37889, 38127, 38633, 39147, 39483, 40013, 40709, 43223, 43625, 44247, 44351, 44377, 45291, 46799]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &27 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745408"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &20 {actor: B, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*8, *9]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798745408.0892947, length: 0.5363776683807373}
          changes: [{table: *11, row: ["1", "1798745408"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *14
        - {slot: A, statement: {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745403"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        events: *16
        trace: *17
        reached: 0
        exchanges: *18
        endings: *10
        logs: {}
        state:
          clock: {start: 1798745403.074971, length: 0.3081192970275879}
          changes: [{table: *11, row: ["1", "1798745403"], count: 1}]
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
          plan: &21 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *19
          - {slot: B, statement: &28 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745409"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &23 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &24 [*8]
          endings: &25 {B: *2}
          logs: {}
          state:
            clock: {start: 1798745409.5155926, length: 0.16689848899841309}
            changes: &30 [{table: *11, row: ["1", "1798745409"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *19
          - {slot: B, statement: &32 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745410"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745409.7899556, length: 0.26505565643310547}
            changes: &39 [{table: *11, row: ["1", "1798745410"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &33 {Error: {message: duplicate key value violates unique constraint "totals_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &36 [*29, &48 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &37 [{slot: A, request: POST /stamped_row, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *8]
            endings: &38 {A: &49 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 199, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [31/Dec/2026 19:30:09] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745408.7418797, length: 0.6719691753387451}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps:
            - *14
            - {slot: A, statement: *32, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: B, statement: *32, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *35
            trace: *36
            reached: 1
            exchanges: *37
            endings: *38
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 199, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [31/Dec/2026 19:30:10] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745410.1620755, length: 0.7179603576660156}
              changes: *39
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
      - {Window: [[error, 1], {opener: *7, unaffected: []}]}
      - Reference:
          plan: &40 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &41
          - *14
          - {slot: A, statement: {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745412"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &42 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &43 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &44 [*9]
          endings: &45 {A: *2}
          logs: {}
          state:
            clock: {start: 1798745411.7910526, length: 0.30951881408691406}
            changes: &46 [{table: *11, row: ["1", "1798745412"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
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
          logs: {}
          state:
            clock: {start: 1798745412.1890166, length: 0.27950525283813477}
            changes: *46
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - *14
          - {slot: A, statement: {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745413"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798745413.5570283, length: 0.4612162113189697}
            changes: [{table: *11, row: ["1", "1798745413"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26, *20], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: &47 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798745411"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: B, statement: *47, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*29, *48, [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*9, {slot: B, request: POST /stamped_row, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: {A: *2, B: *49}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 199, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [31/Dec/2026 19:30:11] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745411.0160713, length: 0.7141366004943848}
              changes: [{table: *11, row: ["1", "1798745411"], count: 1}]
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
    follow_ups:
    - - error
      - 1
      - window_end: INSERT INTO totals VALUES (1, 1798745407)
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 44, function: one, is_package: false}, &51 {file: server.py, line: 198, function: stamped_row, is_package: false}, &50 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*26, [&52 {file: server.py, line: 199, function: stamped_row, is_package: false}, *50]]]
          naming_table: [[3110440639, *51], [195152103, *52]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
