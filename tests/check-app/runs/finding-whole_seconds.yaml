Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[stamped_row, stamped_row], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &15 {slot: A, statement: &1 {Sql: [[SELECT buyer FROM totals WHERE buyer = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [buyer], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798596704"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [buyer], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &18 [&31 [{id: &8 {actor: A, label: 3110440639, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &30 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 3110440639, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &19 [&10 {slot: A, request: POST /stamped_row, status: 200, location: null, is_dropped: false, body: []}, &9 {slot: B, request: POST /stamped_row, status: 200, location: null, is_dropped: false, body: []}]
        endings: &11 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798596704.369559, length: 0.10645437240600586}
          changes: &12 [{table: &20 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "1798596704"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14009, 14188, 20715, 27408, 32867, 33739, 33991, 36265, 36401, 39469, 40239, 40267, 40529, 40663, 40897, 43271, 43373, 43657, 44393, 44771, 45193, 45773]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &21 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &23 {actor: B, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*9, *10]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798596704.4835362, length: 0.08855748176574707}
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
        steps:
        - *15
        - {slot: A, statement: {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798596700"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *11
        logs: {}
        state:
          clock: {start: 1798596700.137448, length: 0.07823824882507324}
          changes: [{table: *20, row: ["1", "1798596700"], count: 1}]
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
          plan: &24 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &25
          - *21
          - *22
          events: &26 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &27 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &28 [*9]
          endings: &29 {B: *2}
          logs: {}
          state:
            clock: {start: 1798596704.890706, length: 0.044786691665649414}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *29
          logs: {}
          state:
            clock: {start: 1798596704.9527347, length: 0.04901003837585449}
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
            plan: &32 {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - *15
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &33 {Error: {message: duplicate key value violates unique constraint "totals_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &37 [*31, &48 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &38 [{slot: A, request: POST /stamped_row, status: 500, location: null, is_dropped: false, body: []}, *9]
            endings: &39 {A: &49 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 274, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 185, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [30/Dec/2026 02:11:44] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798596704.587201, length: 0.2891554832458496}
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
            steps:
            - *15
            - {slot: A, statement: &35 {Sql: [['INSERT INTO totals VALUES (1, $1)', ["1798596705"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 274, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 185, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [30/Dec/2026 02:11:45] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798596705.0248187, length: 0.2703709602355957}
              changes: &40 [{table: *20, row: ["1", "1798596705"], count: 1}]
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
      - Reference:
          plan: &41 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &42
          - *15
          - &47 {slot: A, statement: *35, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &43 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &44 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &45 [*10]
          endings: &46 {A: *2}
          logs: {}
          state:
            clock: {start: 1798596705.6247723, length: 0.04367828369140625}
            changes: *40
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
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
            clock: {start: 1798596705.6874285, length: 0.08423972129821777}
            changes: *40
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*30, *23], swaps_workers: false}
            fault: null
            steps:
            - *15
            - *47
            - *34
            - {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*31, *48, [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*10, {slot: B, request: POST /stamped_row, status: 500, location: null, is_dropped: false, body: []}]
            endings: {A: *2, B: *49}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 274, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 185, in stamped_row\n    db.execute(\"INSERT INTO totals VALUES (1, %s)\", [int(time.time())])\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"totals_pkey\"\nDETAIL:  Key (buyer)=(1) already exists.\n127.0.0.1 - - [30/Dec/2026 02:11:45] \"POST /stamped_row HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798596705.3155117, length: 0.2928345203399658}
              changes: *40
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
    follow_ups:
    - - error
      - 1
      - window_end: INSERT INTO totals VALUES (1, 1798596704)
        sources:
          was_tried: true
          traces: [[*8, [{file: server.py, line: 44, function: one, is_package: false}, &51 {file: server.py, line: 184, function: stamped_row, is_package: false}, &50 {file: server.py, line: 274, function: do_POST, is_package: false}]], [*30, [&52 {file: server.py, line: 185, function: stamped_row, is_package: false}, *50]]]
          naming_table: [[3110440639, *51], [195152103, *52]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
