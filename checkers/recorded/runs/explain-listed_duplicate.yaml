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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /add_book], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/add_book"
    headers: [[host, !bytes "127.0.0.1:20167"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Sql: [[SELECT title FROM books, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [title], first: ["'Emma'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &9 {Sql: [['INSERT INTO books VALUES (''Persuasion'', 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 206051091, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 890610996, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /add_book, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &7 [{table: {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Persuasion, "2"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /add_book, POST /add_book], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *1
        - *2
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [title], first: ["'Emma'"], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &25 [&28 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &12 {actor: B, label: 206051091, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &26 [*6, {slot: B, request: POST /add_book, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745630.1919522, length: 0.34349560737609863}
          changes: *7
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [16143, 24695, 26488, 29279, 33415, 33983, 34773, 37551, 37641, 38677, 38871, 39977, 40513, 40817, 40983, 41259, 41885, 42901, 43753, 44115, 45465, 46159]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &19 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &29 {actor: B, label: 890610996, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &20 [&30 {slot: B, request: POST /add_book, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /add_book, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798745630.5754864, length: 0.23778986930847168}
          changes: *7
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798745631.297931, length: 0.3066399097442627}
            changes: *7
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745632.8874767, length: 0.3378937244415283}
            changes: *7
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: &32
            - *1
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Error: {message: duplicate key value violates unique constraint "books_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &33 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &34 [*28, &38 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &35 [{slot: A, request: POST /add_book, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *30]
            endings: *21
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 41510)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 147, in add_book\n    db.execute(\"INSERT INTO books VALUES ('Persuasion', 2)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"books_pkey\"\nDETAIL:  Key (title)=(Persuasion) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745630.8837767, length: 0.3596014976501465}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: *35
            endings: *21
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 41526)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 147, in add_book\n    db.execute(\"INSERT INTO books VALUES ('Persuasion', 2)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"books_pkey\"\nDETAIL:  Key (title)=(Persuasion) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745631.711704, length: 0.552117109298706}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: *35
            endings: *21
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 41536)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 147, in add_book\n    db.execute(\"INSERT INTO books VALUES ('Persuasion', 2)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"books_pkey\"\nDETAIL:  Key (title)=(Persuasion) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745632.3223772, length: 0.5174598693847656}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *4, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*5, *29], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *36
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*28, *38, [{id: *5, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*6, {slot: B, request: POST /add_book, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
            endings: *27
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 55292)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 147, in add_book\n    db.execute(\"INSERT INTO books VALUES ('Persuasion', 2)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"books_pkey\"\nDETAIL:  Key (title)=(Persuasion) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745633.3437724, length: 0.42514514923095703}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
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
      - window_end: null
        sources:
          was_tried: true
          traces: [[*4, [&40 {file: server.py, line: 145, function: add_book, is_package: false}, &39 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*5, [&41 {file: server.py, line: 147, function: add_book, is_package: false}, *39]]]
          naming_table: [[206051091, *40], [890610996, *41]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
