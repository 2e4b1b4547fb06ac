Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, jobs, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], jobs: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[claim, claim], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &25 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM releases WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &3 {Sql: [[DELETE FROM releases WHERE id = 1 RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&26 [{id: &7 {actor: A, label: 3353819884, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &24 {actor: A, label: 854919209, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 3353819884, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&35 {slot: A, request: POST /claim, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /claim, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798744986.1402016, length: 0.24099946022033691}
          changes: &10 [{table: {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [15372, 17206, 17759, 19890, 32881, 33205, 33507, 34419, 34605, 34673, 37195, 37209, 37467, 38667, 40729, 42471, 42729, 43341, 44709, 45043, 45481, 45973]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &21 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &27 {actor: B, label: 854919209, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [&28 {slot: B, request: POST /claim, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /claim, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798744986.426129, length: 0.2932565212249756}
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
          clock: {start: 1798744981.8839161, length: 0.20107460021972656}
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
            clock: {start: 1798744987.199167, length: 0.3211860656738281}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: *16
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744987.9575162, length: 0.10974764823913574}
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
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &32 [*26, &38 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &33 [{slot: A, request: POST /claim, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *28]
            endings: *23
            logs:
              A: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [31/Dec/2026 19:23:06] \"POST /claim HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798744986.754665, length: 0.3629274368286133}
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
            endings: *23
            logs:
              A: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [31/Dec/2026 19:23:08] \"POST /claim HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798744988.1151135, length: 0.35234975814819336}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *34
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
            trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
            reached: 0
            exchanges: [*35]
            endings: {A: *9}
            logs: {}
            state:
              clock: {start: 1798744987.619593, length: 0.2970244884490967}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24, *27], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *34
            - *36
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*26, *38, [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*35, {slot: B, request: POST /claim, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *17
            logs:
              B: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [31/Dec/2026 19:23:08] \"POST /claim HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798744988.512911, length: 0.3333098888397217}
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
    follow_ups:
    - - error
      - 1
      - window_end: DELETE FROM releases WHERE id = 1 RETURNING id
        sources:
          was_tried: true
          traces: [[*7, [&40 {file: server.py, line: 47, function: claim, is_package: false}, &39 {file: server.py, line: 109, function: do_POST, is_package: false}]], [*24, [&41 {file: server.py, line: 49, function: claim, is_package: false}, *39]]]
          naming_table: [[3353819884, *40], [854919209, *41]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
