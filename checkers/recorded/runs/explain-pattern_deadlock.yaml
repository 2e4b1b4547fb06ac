Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, session, shelves, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /shift, POST /shift_all], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/shift"
    headers: &4 [[host, !bytes "127.0.0.1:22901"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &5 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &141
      - &8 {slot: A, statement: &10 {Sql: [[UPDATE counters SET total = total + 1 WHERE name = 'likes', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &11 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &142 [[{id: &12 {actor: A, label: 78341442, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &13 {actor: A, label: 3325353658, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], &7 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &143 [&15 {slot: A, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &121
        - &17 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "2"], count: -1}
        - {table: *2, row: [Emma, "3"], count: 1}
        - &19
          table: &3
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *3
          row: [likes, "1", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/shift_all"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *5
      fault: null
      steps: &94
      - &35 {slot: A, statement: &37 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title LIKE 'E%', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &36 {slot: A, statement: &38 {Sql: [[UPDATE counters SET total = total + 1 WHERE name LIKE 'l%', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *6
      events: []
      trace: &95 [[{id: &40 {actor: A, label: 2241665966, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &41 {actor: A, label: 3096757254, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], *7]
      reached: 0
      exchanges: &96 [&44 {slot: A, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &75
        - &45 {table: *2, row: [Emma, "3"], count: -1}
        - &18 {table: *2, row: [Emma, "4"], count: 1}
        - &46
          table: *3
          row: [likes, "1", "0"]
          count: -1
        - &20
          table: *3
          row: [likes, "2", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /shift, POST /shift], false]
    progress: &33 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &34 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *8
        - *9
        - *6
        - &28 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &31 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &109 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: &21 {actor: B, label: 78341442, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &66 [{id: &22 {actor: B, label: 3325353658, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &43 [{id: &23 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*15, &24 {slot: B, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *16}
        logs: {}
        state:
          clock: {start: 1798698514.3321416, length: 0.1015920639038086}
          changes: &26
          - *17
          - *18
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [19734, 24353, 29241, 29247, 32783, 34747, 35997, 36243, 36499, 37055, 39595, 40111, 41443, 41489, 42283, 43055, 43221, 44635, 45395, 46039, 46441, 46757]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &67 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &114 {slot: A, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &115 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &71 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &72 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &118 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &119 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &54 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*24, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698514.44533, length: 0.09774637222290039}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &125 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *8
            - *9
            - *28
            - *6
            - *29
            - *30
            events: &59 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - &83 [&90 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &129 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &61 [&91 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &92 [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &62 [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698514.5589128, length: 0.13707995414733887}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /shift_all, POST /shift_all], false]
    progress: *33
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps:
        - *35
        - *36
        - *6
        - &57 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        events: *39
        trace:
        - &60 [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *42
        - &110 [{id: &51 {actor: B, label: 2241665966, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &111 [{id: &52 {actor: B, label: 3096757254, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *43
        reached: 0
        exchanges: &63 [*44, &55 {slot: B, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698514.8614721, length: 0.10226178169250488}
          changes: &56
          - *45
          - {table: *2, row: [Emma, "5"], count: 1}
          - *46
          - table: *3
            row: [likes, "3", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps:
        - &112 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &113 {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        - &69 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: *50
        trace:
        - &116 [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &117 [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *53
        - &73 [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &74 [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *54
        reached: 0
        exchanges: [*55, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698514.9717357, length: 0.09731674194335938}
          changes: *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &82 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *57
            - *6
            - *58
            - *30
            events: *59
            trace:
            - *60
            - &128 [&137 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &84 [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *61
            - &139 [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *62
            reached: 1
            exchanges: *63
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698515.0849962, length: 0.15245866775512695}
              changes: *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /shift_all, POST /shift], false]
    progress: &108 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &89
        - *35
        - *36
        - *6
        - *28
        - *29
        - *30
        events: *39
        trace:
        - *60
        - *64
        - *42
        - *65
        - *66
        - *43
        reached: 0
        exchanges: &93 [*44, *24]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698515.446809, length: 0.09326386451721191}
          changes: *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &101
        - *67
        - *68
        - *48
        - *69
        - *70
        - *49
        events: *50
        trace:
        - *71
        - *72
        - *53
        - *73
        - *74
        - *54
        reached: 0
        exchanges: &104 [*24, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698515.5501707, length: 0.10583925247192383}
          changes: *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &76 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &77
          - *67
          - *68
          - *48
          events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &79 [[{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1], &120 [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &80 [*24]
          endings: &81 {B: *16}
          logs: {}
          state:
            clock: {start: 1798698515.963559, length: 0.047016143798828125}
            changes: *75
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *76
          fault: null
          steps: *77
          events: *78
          trace: *79
          reached: 0
          exchanges: *80
          endings: *81
          logs: {}
          state:
            clock: {start: 1798698516.028685, length: 0.044037580490112305}
            changes: *75
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *82
            fault: null
            steps: &85
            - *35
            - {slot: A, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &99 {Error: {message: deadlock detected, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - &126 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &86
            - *60
            - *83
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *84
            - &130 [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - *62
            reached: 1
            exchanges: &87 [{slot: A, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *24]
            endings: &88 {A: &100 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *16}
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54430)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30172 waits for ShareLock on transaction 816; blocked by process 30175.\nProcess 30175 waits for ShareLock on transaction 815; blocked by process 30172.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,39) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698515.6794322, length: 0.27337098121643066}
              changes: *75
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *82
            fault: null
            steps: *85
            events: &127 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: *86
            reached: 1
            exchanges: *87
            endings: *88
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54436)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30202 waits for ShareLock on transaction 826; blocked by process 30214.\nProcess 30214 waits for ShareLock on transaction 825; blocked by process 30202.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,45) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698516.0919533, length: 0.27355480194091797}
              changes: *75
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &134 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *89
            events: &136 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *60
            - *64
            - [*90, 3]
            - &138 [*91, 2]
            - *92
            - *62
            reached: 1
            exchanges: *93
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698516.3833954, length: 0.11394381523132324}
              changes: *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *5
          fault: null
          steps: *94
          events: &97 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *95
          reached: 0
          exchanges: *96
          endings: &98 {A: *16}
          logs: {}
          state:
            clock: {start: 1798698518.3451207, length: 0.06173300743103027}
            changes: *75
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *5
          fault: null
          steps: *94
          events: *97
          trace: *95
          reached: 0
          exchanges: *96
          endings: *98
          logs: {}
          state:
            clock: {start: 1798698518.4243295, length: 0.06130647659301758}
            changes: *75
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *67
            - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *99, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - *70
            - &144 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            events: &145 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *71
            - [&102 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &146 [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &103 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *44]
            endings: &147 {A: *16, B: *100}
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 35928)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30312 waits for ShareLock on transaction 871; blocked by process 30314.\nProcess 30314 waits for ShareLock on transaction 870; blocked by process 30312.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,71) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698517.984613, length: 0.3360481262207031}
              changes: *75
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &148 {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps: *101
            events: &150 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *71
            - *72
            - [*102, 3]
            - &152 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *103
            reached: 1
            exchanges: *104
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698518.5113647, length: 0.15403103828430176}
              changes: *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - deadlock
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*40, [&106 {file: server.py, line: 139, function: shift_all, is_package: false}, &105 {file: server.py, line: 156, function: do_POST, is_package: false}]], [*41, [&107 {file: server.py, line: 140, function: shift_all, is_package: false}, *105]]]
          naming_table: [[2241665966, *106], [3096757254, *107]]
        fix: Untried
  - operations: [[POST /shift, POST /shift_all], false]
    progress: *108
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &135
        - *8
        - *9
        - *6
        - *57
        - *58
        - *30
        events: *39
        trace:
        - *31
        - *109
        - *42
        - *110
        - *111
        - *43
        reached: 0
        exchanges: &140 [*15, *55]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698516.563686, length: 0.10209846496582031}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &149
        - *112
        - *113
        - *48
        - *114
        - *115
        - *49
        events: *50
        trace:
        - *116
        - *117
        - *53
        - *118
        - *119
        - *54
        reached: 0
        exchanges: &153 [*55, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798698516.6879, length: 0.12886381149291992}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *76
          fault: null
          steps: &122
          - *112
          - *113
          - *48
          events: *78
          trace: &123 [[{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *52, position: 0, pauses_before: 0, is_uncontended: true}, 1], *120]
          reached: 0
          exchanges: &124 [*55]
          endings: *81
          logs: {}
          state:
            clock: {start: 1798698517.215752, length: 0.08504462242126465}
            changes: *121
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *76
          fault: null
          steps: *122
          events: *78
          trace: *123
          reached: 0
          exchanges: *124
          endings: *81
          logs: {}
          state:
            clock: {start: 1798698517.3264036, length: 0.07924318313598633}
            changes: *121
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *125
            fault: null
            steps: &131
            - *8
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *99, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *126
            - *30
            events: *127
            trace: &132
            - *31
            - *128
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *129
            - *130
            - *62
            reached: 1
            exchanges: &133 [{slot: A, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *55]
            endings: *88
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54470)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30291 waits for ShareLock on transaction 850; blocked by process 30293.\nProcess 30293 waits for ShareLock on transaction 849; blocked by process 30291.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,60) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698516.843603, length: 0.34790849685668945}
              changes: *121
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *125
            fault: null
            steps: *131
            events: *127
            trace: *132
            reached: 1
            exchanges: *133
            endings: *88
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54472)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30303 waits for ShareLock on transaction 860; blocked by process 30305.\nProcess 30305 waits for ShareLock on transaction 859; blocked by process 30303.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,66) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698517.4241033, length: 0.3427901268005371}
              changes: *121
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *134
            fault: null
            steps: *135
            events: *136
            trace:
            - *31
            - *109
            - [*137, 3]
            - *138
            - *139
            - *62
            reached: 1
            exchanges: *140
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698517.7833836, length: 0.1678769588470459}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *5
          fault: null
          steps: *141
          events: *97
          trace: *142
          reached: 0
          exchanges: *143
          endings: *98
          logs: {}
          state:
            clock: {start: 1798698519.0078685, length: 0.06229233741760254}
            changes: *121
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *5
          fault: null
          steps: *141
          events: *97
          trace: *142
          reached: 0
          exchanges: *143
          endings: *98
          logs: {}
          state:
            clock: {start: 1798698519.0999777, length: 0.07295870780944824}
            changes: *121
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *112
            - {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *99, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *114
            - *115
            - *144
            - *49
            events: *145
            trace:
            - *116
            - [&151 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *146
            - *103
            reached: 1
            exchanges: [{slot: B, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: *147
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 35942)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 156, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 30340 waits for ShareLock on transaction 888; blocked by process 30342.\nProcess 30342 waits for ShareLock on transaction 887; blocked by process 30340.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,81) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798698518.6943245, length: 0.2923140525817871}
              changes: *121
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *148
            fault: null
            steps: *149
            events: *150
            trace:
            - *116
            - *117
            - [*151, 3]
            - *152
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *103
            reached: 1
            exchanges: *153
            endings: *25
            logs: {}
            state:
              clock: {start: 1798698519.1959624, length: 0.15309524536132812}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - deadlock
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&154 {file: server.py, line: 131, function: shift, is_package: false}, *105]], [*13, [&155 {file: server.py, line: 132, function: shift, is_package: false}, *105]]]
          naming_table: [[78341442, *154], [3325353658, *155]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
