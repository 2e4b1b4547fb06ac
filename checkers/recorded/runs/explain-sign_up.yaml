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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /api/2.0/register], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/api/2.0/register"
    headers: [[host, !bytes "127.0.0.1:22324"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Sql: [[SELECT 1 FROM users WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &9 {Sql: [[INSERT INTO users VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /api/2.0/register, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &7 [{table: {name: users, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: [ann], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /api/2.0/register, POST /api/2.0/register], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &30 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - *1
        - *2
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &33 [&22 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &12 {actor: B, label: 3604419748, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &34 [*6, {slot: B, request: POST /api/2.0/register, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &35 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745591.8367507, length: 0.1327040195465088}
          changes: *7
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [14347, 17762, 23388, 27522, 33207, 33481, 33729, 33893, 34453, 34685, 35863, 36069, 36521, 39657, 41727, 42751, 43443, 44101, 44245, 44467, 45669, 46413]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &19 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &23 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &20 [&24 {slot: B, request: POST /api/2.0/register, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /api/2.0/register, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798745591.9847748, length: 0.16394782066345215}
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
            clock: {start: 1798745592.5266385, length: 0.25188589096069336}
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
            plan: &25 {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: &26
            - *1
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Error: {message: duplicate key value violates unique constraint "users_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &27 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &28 [*22, &38 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &29 [{slot: A, request: POST /api/2.0/register, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *24]
            endings: *21
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 32960)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745592.1723173, length: 0.32201051712036133}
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
          - plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 1
            exchanges: *29
            endings: *21
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 32980)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745592.8227868, length: 0.43232011795043945}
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
            clock: {start: 1798745593.7424624, length: 0.1944119930267334}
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
            plan: {order: [A, B], pauses: [*5, *23], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *36
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*22, *38, [{id: *5, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*6, {slot: B, request: POST /api/2.0/register, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
            endings: *35
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 60174)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745593.342668, length: 0.3730478286743164}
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
          traces: [[*4, [{file: server.py, line: 18, function: one, is_package: false}, &40 {file: server.py, line: 23, function: register, is_package: false}, &39 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*5, [&41 {file: server.py, line: 25, function: register, is_package: false}, *39]]]
          naming_table: [[3604419748, *40], [1625834722, *41]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
