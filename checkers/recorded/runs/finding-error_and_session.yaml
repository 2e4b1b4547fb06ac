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
  - operations: [[error_and_session, error_and_session], false]
    progress: {coverage: {run: [6, 14], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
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
        - &47 [{id: &13 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: &46 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &67 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: A, label: 1200152048, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &10 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 1200152048, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &34 [&17 {slot: A, request: 'POST /error_and_session?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &16 {slot: B, request: 'POST /error_and_session?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:01] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:02] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798745281.8314924, length: 0.29860615730285645}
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
          ports: &24 [14663, 19128, 24547, 25992, 33251, 34755, 34867, 36585, 37131, 37159, 37819, 37907, 39491, 42207, 43115, 43513, 43941, 44651, 45633, 46415, 46697, 46861]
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
        - &71 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &73 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [{id: &39 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &83 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &87 [*16, *17]
        endings: *18
        logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:02] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:02] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798745282.190844, length: 0.4137086868286133}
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
        logs: {A: "127.0.0.1 - - [31/Dec/2026 19:27:57] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:27:57] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798745277.0223947, length: 0.6867082118988037}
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
          logs: {B: "127.0.0.1 - - [31/Dec/2026 19:28:03] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798745283.7182696, length: 0.19620418548583984}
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
          logs: {B: "127.0.0.1 - - [31/Dec/2026 19:28:04] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798745283.9802847, length: 0.17163777351379395}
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
            plan: &48 {order: [A, B], pauses: [*46], swaps_workers: false}
            fault: null
            steps: &49
            - *26
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &62 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &51
            - *47
            - &90 [&64 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &92 [&65 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &94 [&68 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&69 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &81 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&70 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &52 [&82 {slot: A, request: 'POST /error_and_session?buyer=1', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *16]
            endings: &53 {A: &66 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:03] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:03] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745282.8419466, length: 0.7987549304962158}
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
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *52
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:04] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:04] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745284.2531173, length: 0.48056817054748535}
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
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *13, unaffected: []}]}
      - Reference:
          plan: &54 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &55
          - *26
          - *27
          - *28
          - *29
          events: &56 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &57 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *46, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &58 [*17]
          endings: &59 {A: *3}
          logs: &60 {A: "127.0.0.1 - - [31/Dec/2026 19:28:05] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798745285.3723748, length: 0.13308143615722656}
            changes:
            - *19
            - *20
            - {table: *23, row: ["12", sql], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *54
          fault: null
          steps: *55
          events: *56
          trace: *57
          reached: 0
          exchanges: *58
          endings: *59
          logs: *60
          state:
            clock: {start: 1798745285.56213, length: 0.15175628662109375}
            changes:
            - *19
            - *20
            - {table: *23, row: ["13", sql], count: 1}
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
            - *61
            - &88 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *62, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &89 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *47
            - *63
            - [*64, 3]
            - [*65, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: &74 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &91 [*17, &75 {slot: B, request: 'POST /error_and_session?buyer=2', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &76 {A: *3, B: *66}
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:05] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:05] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745284.859229, length: 0.4497816562652588}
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
          number: 2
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
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *47
            - *63
            - *67
            - [*64, 4]
            - [*68, 5]
            - [*69, 6]
            - [*70, 3]
            reached: 1
            exchanges: *34
            endings: *18
            logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:06] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:06] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798745285.833223, length: 0.31133127212524414}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["14", sql], count: 1}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps: &101
            - *35
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *62, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *72
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *73
            - &99 [&79 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &102 [&80 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&84 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&85 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&86 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &104 [*75, *17]
            endings: *76
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:06] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:06] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745286.2281365, length: 0.4818136692047119}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["15", sql], count: 1}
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
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *77
            - &97 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *62, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - &98 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *73
            - *78
            - [*79, 3]
            - [*80, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *81, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &100 [*16, *82]
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:07] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:07] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745286.86014, length: 0.6871635913848877}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["17", sql], count: 1}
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *38
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *72
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *73
            - *78
            - *83
            - [*79, 4]
            - [*84, 5]
            - [*85, 6]
            - [*86, 3]
            reached: 1
            exchanges: *87
            endings: *18
            logs: {A: "127.0.0.1 - - [31/Dec/2026 19:28:08] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:28:08] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798745287.6955268, length: 0.421236515045166}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["19", sql], count: 1}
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
            plan: {order: [A, B], pauses: [*46, *39], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *61
            - *88
            - *28
            - *29
            - *89
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *47
            - *90
            - &93 [{id: *46, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&95 {id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *74, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&96 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *91
            endings: *76
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:08] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:08] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745288.223546, length: 0.7417840957641602}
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
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*46, *11], swaps_workers: false}
            fault: null
            steps: *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *47
            - *90
            - *92
            - *93
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *81, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *52
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:10] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:10] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745289.768558, length: 0.429476261138916}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["24", sql], count: 1}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*46, *12], swaps_workers: false}
            fault: null
            steps: *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *47
            - *90
            - *92
            - *94
            - *93
            - [{id: *81, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [*95, 7]
            - [*96, 5]
            reached: 2
            exchanges: *52
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:11] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:11] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745290.8834732, length: 0.5922379493713379}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["28", sql], count: 1}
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
            plan: {order: [B, A], pauses: [*39, *46], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *77
            - *97
            - *37
            - *38
            - *98
            - *72
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *73
            - *99
            - &103 [{id: *39, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *46, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *81, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *100
            endings: *53
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:13] \"POST /error_and_session?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [31/Dec/2026 19:28:13] \"POST /error_and_session?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798745292.903482, length: 0.7802090644836426}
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
          number: 14
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39, *14], swaps_workers: false}
            fault: null
            steps: *101
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *73
            - *99
            - *102
            - *103
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *74, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *104
            endings: *76
            logs:
              A: "127.0.0.1 - - [31/Dec/2026 19:28:15] \"POST /error_and_session?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 127, in error_and_session\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:28:15] \"POST /error_and_session?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745294.5932698, length: 0.6463189125061035}
              changes:
              - *19
              - *20
              - *21
              - *22
              - {table: *23, row: ["36", sql], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 16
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
          - [*13, [{file: server.py, line: 44, function: one, is_package: false}, &107 {file: server.py, line: 121, function: find_or_create, is_package: false}, &105 {file: server.py, line: 127, function: error_and_session, is_package: false}, &106 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*46, [&108 {file: server.py, line: 122, function: find_or_create, is_package: false}, *105, *106]]
          naming_table: [[1189659449, *107], [3171763663, *108]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
