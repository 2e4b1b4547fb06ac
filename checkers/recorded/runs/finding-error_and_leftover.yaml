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
  - operations: [[error_and_leftover, error_and_leftover], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &24 {slot: A, statement: &8 {Sql: [['INSERT INTO totals VALUES ($1, 0)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO tags (name) VALUES ('sql'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &5 {Sql: [['INSERT INTO totals VALUES ($1, 0)', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &31
        - &46 [{id: &12 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: &13 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: &45 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 195152103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &32 [&16 {slot: A, request: 'POST /error_and_leftover?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &15 {slot: B, request: 'POST /error_and_leftover?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: &18 {A: "127.0.0.1 - - [31/Dec/2026 19:28:21] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:21] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798745300.907509, length: 0.43439316749572754}
          changes:
          - {table: &19 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", sql], count: 1}
          - &20 {table: &4 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "0"], count: 1}
          - &21 {table: *4, row: ["2", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [19584, 20469, 23260, 26570, 32929, 35311, 36365, 36441, 37737, 37999, 38369, 39787, 40553, 40773, 40885, 41265, 41659, 44091, 44205, 44745, 45099, 45145]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &74 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &75 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &80 [{id: &37 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &89 [*15, *16]
        endings: *17
        logs: *18
        state:
          clock: {start: 1798745301.4363527, length: 0.40824437141418457}
          changes:
          - {table: *19, row: ["3", sql], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - *24
        - *25
        - *26
        - *27
        - *28
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *17
        logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:16] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:16] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798745296.6021068, length: 0.24100661277770996}
          changes:
          - {table: *19, row: ["1", sql], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &38 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &39
          - *33
          - *34
          - *35
          - *36
          events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &41 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *37, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &42 [*15]
          endings: &43 {B: *3}
          logs: &44 {B: "127.0.0.1 - - [31/Dec/2026 19:28:22] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798745302.503807, length: 0.13075470924377441}
            changes: [{table: *19, row: ["6", sql], count: 1}, *21]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *43
          logs: *44
          state:
            clock: {start: 1798745302.6781898, length: 0.10310220718383789}
            changes: [{table: *19, row: ["7", sql], count: 1}, *21]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps: &49
            - *24
            - *25
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &63 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - &62 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &50 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &51
            - *46
            - *47
            - [&65 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&66 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&67 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &84 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &52 [&85 {slot: A, request: 'POST /error_and_leftover?buyer=1', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: &53 {A: &68 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 134, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:22] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:22] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745301.9665785, length: 0.4891388416290283}
              changes:
              - {table: *19, row: ["4", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *52
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 134, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:23] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:23] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745302.8516695, length: 0.33214640617370605}
              changes:
              - {table: *19, row: ["8", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], &54 {opener: *13, unaffected: []}]}
      - {Window: [[error, 1], *54]}
      - Reference:
          plan: &55 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &56
          - *24
          - *25
          - *26
          - *27
          events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &58 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &59 [*16]
          endings: &60 {A: *3}
          logs: &61 {A: "127.0.0.1 - - [31/Dec/2026 19:28:24] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798745304.3693414, length: 0.25313329696655273}
            changes: [{table: *19, row: ["13", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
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
            clock: {start: 1798745304.6712508, length: 0.21638703346252441}
            changes: [{table: *19, row: ["14", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *25
            - *26
            - *27
            - *28
            - *62
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *63, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *46
            - *47
            - *64
            - [*65, 4]
            - [*66, 5]
            - [*67, 6]
            - [&71 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: &76 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*16, &77 {slot: B, request: 'POST /error_and_leftover?buyer=2', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &78 {A: *3, B: *68}
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:24] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 134, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:24] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745303.8075974, length: 0.5038943290710449}
              changes:
              - {table: *19, row: ["11", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *24
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *62
            - *69
            - *29
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
            trace:
            - *46
            - [*65, 2]
            - [*66, 3]
            - [*67, 4]
            - [*70, 5]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*71, 6]
            reached: 1
            exchanges: *32
            endings: *17
            logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:25] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:25] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798745305.0699992, length: 0.49428510665893555}
              changes:
              - {table: *19, row: ["15", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *34
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *63, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            - &79 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *74
            - *75
            - [&81 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&82 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&83 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&87 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *76, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*77, *16]
            endings: *78
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:26] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 134, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:26] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745305.6435218, length: 0.5553398132324219}
              changes:
              - {table: *19, row: ["16", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - *36
            - *72
            - *79
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *63, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *74
            - *75
            - *80
            - [*81, 4]
            - [*82, 5]
            - [*83, 6]
            - [&88 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *84, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*15, *85]
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 134, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:26] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:26] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745306.2828858, length: 0.5915095806121826}
              changes:
              - {table: *19, row: ["18", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            - *79
            - *86
            - *73
            - *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Ended: B}]
            trace:
            - *74
            - [*81, 2]
            - [*82, 3]
            - [*83, 4]
            - [*87, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*88, 6]
            reached: 1
            exchanges: *89
            endings: *17
            logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:27] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:27] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798745306.9670308, length: 0.23464155197143555}
              changes:
              - {table: *19, row: ["20", sql], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - leftover
      - 1
      - window_end: COMMIT
        sources: &94
          was_tried: true
          traces:
          - [*13, [{file: server.py, line: 44, function: one, is_package: false}, &92 {file: server.py, line: 121, function: find_or_create, is_package: false}, &90 {file: server.py, line: 134, function: error_and_leftover, is_package: false}, &91 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*45, [&93 {file: server.py, line: 122, function: find_or_create, is_package: false}, *90, *91]]
          naming_table: [[1189659449, *92], [3171763663, *93]]
        fix: Untried
    - - error
      - 1
      - window_end: null
        sources: *94
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
