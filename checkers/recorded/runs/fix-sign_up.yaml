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
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &25 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &3 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&26 [{id: &7 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &24 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&38 {slot: A, request: POST /sign_up, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /sign_up, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793363.2182977, length: 0.19562840461730957}
          changes: &10 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [15120, 16951, 22352, 26333, 33407, 33559, 34853, 35539, 35973, 36503, 36733, 36761, 36917, 37365, 39845, 39885, 43465, 43841, 44429, 45021, 45029, 45447]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &35 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &21 [&37 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &27 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [&28 {slot: B, request: POST /sign_up, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /sign_up, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &23 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798793363.4536593, length: 0.2610960006713867}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: *16
        endings: *17
        logs: {}
        state:
          clock: {start: 1798793363.74968, length: 0.256925106048584}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798793364.5997648, length: 0.38095760345458984}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps: &30
            - *25
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &36 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &32 [*26, &42 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &33
            - &49
              slot: A
              request: POST /sign_up
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *28
            endings: &34 {A: &39 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *9}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 173, in sign_up\n    return not tag() and (claim_tag() if fixed else insert_tag())\n                                                    ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n127.0.0.1 - - [01/Jan/2027 08:49:24] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:49:24] \"POST /sign_up HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793364.0787923, length: 0.43816494941711426}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *34
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 173, in sign_up\n    return not tag() and (claim_tag() if fixed else insert_tag())\n                                                    ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n127.0.0.1 - - [01/Jan/2027 08:49:25] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:49:25] \"POST /sign_up HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793365.045717, length: 0.5110540390014648}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *35
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *36, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*37, &48 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges:
            - &43
              slot: B
              request: POST /sign_up
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *38
            endings: &44 {A: *9, B: *39}
            logs: &45
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 173, in sign_up\n    return not tag() and (claim_tag() if fixed else insert_tag())\n                                                    ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n127.0.0.1 - - [01/Jan/2027 08:49:26] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:49:26] \"POST /sign_up HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793365.691364, length: 0.5728840827941895}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24, *27], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *40
            - *41
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*26, *42, [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges:
            - *38
            - *43
            endings: *44
            logs: *45
            state:
              clock: {start: 1798793366.3541172, length: 0.5804800987243652}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27, *24], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *46
            - *47
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*37, *48, [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges:
            - *28
            - *49
            endings: *34
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 173, in sign_up\n    return not tag() and (claim_tag() if fixed else insert_tag())\n                                                    ^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 101, in insert_tag\n    return sql(f\"INSERT INTO tags VALUES ('new', 1) {clause}\") > 0\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n127.0.0.1 - - [01/Jan/2027 08:49:27] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:49:27] \"POST /sign_up HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793366.9929655, length: 0.5727076530456543}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: INSERT INTO tags VALUES ('new', 1)
        sources:
          was_tried: true
          traces: [[*7, [&50 {file: rows.py, line: 38, function: sql, is_package: false}, &52 {file: rows.py, line: 97, function: tag, is_package: false}, &51 {file: rows.py, line: 173, function: sign_up, is_package: false}]], [*24, [*50, &53 {file: rows.py, line: 101, function: insert_tag, is_package: false}, *51]]]
          naming_table: [[1961847766, *52], [1961847766, *51], [2526893565, *53], [2526893565, *51]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
