Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &37 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'post', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''post'', 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[SELECT n FROM tags WHERE name = 'post-2', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [['INSERT INTO tags VALUES (''post-2'', 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &24
        - &39 [{id: &13 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [{id: &14 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: B, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 2526893565, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: POST /free_slug, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &16 {slot: B, request: POST /free_slug, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798864411.76393, length: 0.2478804588317871}
          changes: &19 [&29 {table: &5 {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [post, "1"], count: 1}, {table: *5, row: [post-2, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [17515, 23648, 25278, 29032, 33237, 33475, 33879, 35377, 36219, 36849, 38019, 40625, 41981, 42029, 42173, 42557, 43043, 43093, 43233, 43979, 44729, 45435]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &26 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &62 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &67 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: A, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864412.0615294, length: 0.20493459701538086}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864412.2849169, length: 0.3033745288848877}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &30 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &31
          - *26
          - *27
          - *28
          events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &33 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &34 [*16]
          endings: &35 {B: *4}
          logs: {}
          state:
            clock: {start: 1798864413.2057483, length: 0.1282951831817627}
            changes: &36 [*29]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798864413.370212, length: 0.10825848579406738}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &41
            - *37
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &56 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &55 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &43
            - *39
            - &74 [&58 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &76 [&59 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &70 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &44
            - &71
              slot: A
              request: POST /free_slug
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *16
            endings: &45 {A: &60 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
            logs: &46
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:33] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:33] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864412.7714624, length: 0.40091753005981445}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs: *46
            state:
              clock: {start: 1798864413.519578, length: 0.40996360778808594}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *13, unaffected: []}]}
      - Reference:
          plan: &49 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &50
          - *37
          - *47
          - *48
          events: &51 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &52 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &53 [*17]
          endings: &54 {A: *4}
          logs: {}
          state:
            clock: {start: 1798864414.6579406, length: 0.1673743724822998}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *49
          fault: null
          steps: *50
          events: *51
          trace: *52
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            clock: {start: 1798864414.8618128, length: 0.13612675666809082}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *47
            - *48
            - *55
            - &72 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *56, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *39
            - *57
            - [*58, 3]
            - [*59, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &63 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &75
            - *17
            - &64
              slot: B
              request: POST /free_slug
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: &65 {A: *4, B: *60}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:34] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:34] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864414.030458, length: 0.5716376304626465}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &83
            - *26
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *56, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *62
            - &80 [&68 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &84 [&69 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &86
            - *64
            - *17
            endings: *65
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:35] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:35] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864415.0744576, length: 0.5048692226409912}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *66
            - &78 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *56, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *62
            - *67
            - [*68, 3]
            - [*69, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *70, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &81
            - *16
            - *71
            endings: *45
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:36] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:36] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864415.6659076, length: 0.6761858463287354}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *11], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *47
            - *55
            - *72
            - *48
            - *73
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *39
            - *74
            - &77 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *63, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *75
            endings: *65
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:36] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:36] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864416.408479, length: 0.46746325492858887}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps: *41
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *39
            - *74
            - *76
            - *77
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *70, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *44
            endings: *45
            logs: &82
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:38] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:38] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864417.6371677, length: 0.5649495124816895}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *14], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *66
            - *78
            - *28
            - *79
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
            trace:
            - *62
            - *80
            - &85 [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *70, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *81
            endings: *45
            logs: *82
            state:
              clock: {start: 1798864418.2781436, length: 0.43442344665527344}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15], swaps_workers: false}
            fault: null
            steps: *83
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *62
            - *80
            - *84
            - *85
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *63, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *86
            endings: *65
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 318, in free_slug\n    return sql(f\"INSERT INTO tags VALUES ('{slug}', 1)\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(post) already exists.\n127.0.0.1 - - [02/Jan/2027 04:33:39] code 500, message Internal Server Error\n127.0.0.1 - - [02/Jan/2027 04:33:39] \"POST /free_slug HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798864419.350436, length: 0.3963449001312256}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 10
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
          traces: [[*13, [&87 {file: rows.py, line: 38, function: sql, is_package: false}, &88 {file: rows.py, line: 316, function: free_slug, is_package: false}]], [*14, [*87, &89 {file: rows.py, line: 318, function: free_slug, is_package: false}]]]
          naming_table: [[1961847766, *88], [2526893565, *89]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
