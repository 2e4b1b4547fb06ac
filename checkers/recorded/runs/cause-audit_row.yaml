Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, loans, session, shelves, users]
    indirect: [ensure_invoice]
    routines: [ensure_invoice]
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], loans: ["1:id"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {loans: [shelves], shelves: [loans]}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /log_and_register], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/log_and_register"
    headers: [[host, !bytes "127.0.0.1:26410"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &5 {Sql: [[INSERT INTO invoices (order_id) VALUES (6), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &6 {Sql: [[SELECT 1 FROM users WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &15 {Sql: [[INSERT INTO users VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &9 {actor: A, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /log_and_register, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &12 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "6", null], count: 1}, &13 {table: {name: users, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: [ann], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /log_and_register, POST /log_and_register], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *2
        - *3
        - *4
        - &37 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &16 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &25
        - &38 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &17 {actor: B, label: 676345871, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &18 {actor: B, label: 3604419748, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &26 [*10, &19 {slot: B, request: POST /log_and_register, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &20 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798743953.9851494, length: 0.12580537796020508}
          changes:
          - table: *12
            row: ["3", "6", null]
            count: 1
          - table: *12
            row: ["4", "6", null]
            count: 1
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [12892, 15774, 20356, 28556, 33961, 34047, 37341, 37851, 39375, 39815, 40177, 40387, 40409, 40903, 41569, 42193, 42981, 43007, 43725, 46201, 46569, 46879]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &30 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [*19, *10]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798743954.1285934, length: 0.18916726112365723}
          changes:
          - table: *12
            row: ["5", "6", null]
            count: 1
          - table: *12
            row: ["6", "6", null]
            count: 1
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *20
          logs: {}
          state:
            clock: {start: 1798743954.750001, length: 0.14784812927246094}
            changes:
            - table: *12
              row: ["10", "6", null]
              count: 1
            - table: *12
              row: ["9", "6", null]
              count: 1
            - *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &31 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &32
          - *27
          - *28
          - *29
          events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &34 [[{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &35 [*19]
          endings: &36 {B: *11}
          logs: {}
          state:
            clock: {start: 1798743954.9328663, length: 0.07111454010009766}
            changes: [{table: *12, row: ["11", "6", null], count: 1}, *13]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798743955.0239632, length: 0.06029963493347168}
            changes: [{table: *12, row: ["12", "6", null], count: 1}, *13]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798743956.1781392, length: 0.0623476505279541}
            changes: [{table: *12, row: ["17", "6", null], count: 1}, *13]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &41
            - *2
            - *3
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: duplicate key value violates unique constraint "users_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - &47 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &42 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &43
            - *38
            - *39
            - [&49 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&50 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&51 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &44 [{slot: A, request: POST /log_and_register, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *19]
            endings: &45 {A: {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *11}
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 56538)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 243, in log_and_register\n    register(db)\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798743954.4006815, length: 0.33509206771850586}
              changes:
              - table: *12
                row: ["7", "6", null]
                count: 1
              - table: *12
                row: ["8", "6", null]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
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
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 56564)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 243, in log_and_register\n    register(db)\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798743955.1129363, length: 0.2892012596130371}
              changes:
              - table: *12
                row: ["13", "6", null]
                count: 1
              - table: *12
                row: ["14", "6", null]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 56568)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 243, in log_and_register\n    register(db)\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798743955.4201772, length: 0.26174402236938477}
              changes:
              - table: *12
                row: ["15", "6", null]
                count: 1
              - table: *12
                row: ["16", "6", null]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], &46 {opener: *8, unaffected: []}]}
      - {Window: [[error, 1], *46]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *2
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *47
            - *48
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *38
            - [*49, 2]
            - [*50, 3]
            - [*51, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *26
            endings: *20
            logs: {}
            state:
              clock: {start: 1798743956.4248898, length: 0.08536434173583984}
              changes:
              - table: *12
                row: ["20", "6", null]
                count: 1
              - table: *12
                row: ["21", "6", null]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - leftover
      - 1
      - &56
        window_end: null
        sources:
          was_tried: true
          traces:
          - [*8, [{file: server.py, line: 18, function: one, is_package: false}, &54 {file: server.py, line: 23, function: register, is_package: false}, &52 {file: server.py, line: 243, function: log_and_register, is_package: false}, &53 {file: server.py, line: 307, function: do_POST, is_package: false}]]
          - [*9, [&55 {file: server.py, line: 25, function: register, is_package: false}, *52, *53]]
          naming_table: [[3604419748, *54], [1625834722, *55]]
        fix: Untried
    - - error
      - 1
      - *56
  unchecked: []
  independent: []
  aborted: null
