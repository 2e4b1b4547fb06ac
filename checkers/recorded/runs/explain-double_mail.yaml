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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /send], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/send"
    headers: [[host, !bytes "127.0.0.1:27881"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &8 {Sql: [[SELECT vars FROM session WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &17 {Rows: {columns: [vars], first: ["'draft'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &18 {Call: {name: email, text: 'email to b@example.test: Hello'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &19 {Sql: [[SELECT 1 FROM users WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &21 {Sql: [[INSERT INTO users VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &22 {Sql: [[UPDATE session SET vars = 'sent' WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &9 {actor: A, label: 2447748379, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &10 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &11 {actor: A, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &12 {actor: A, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &13 {actor: A, label: 1890879394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &16
        - {table: &2 {name: session, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: vars, is_key: false, data_type: "", is_generated: false}], quoted: public.session, is_view: false}, row: ["1", draft], count: -1}
        - {table: *2, row: ["1", sent], count: 1}
        - {table: {name: users, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: [ann], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /send, POST /send], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &34 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - *3
        - *4
        - *5
        - *6
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: [vars], first: ["'sent'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &39 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &41 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &55 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &24 {actor: B, label: 2447748379, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [*14, &25 {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798745592.8255775, length: 0.28202319145202637}
          changes: *16
          calls: &27 [&46 {channel: Email, name: email, content: {to: b@example.test, subject: Hello, body: Hello.}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [13684, 14408, 18191, 18199, 33499, 34921, 35025, 35619, 35849, 36671, 37105, 37281, 37599, 37601, 38711, 39841, 42029, 42169, 44729, 45251, 45893, 46303]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *17, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace: &32
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &42 {actor: B, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &44 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &45 {actor: B, label: 1890879394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &33 [*25, *14]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798745593.1437535, length: 0.46048760414123535}
          changes: *16
          calls: *27
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *26
          logs: {}
          state:
            clock: {start: 1798745594.239775, length: 0.4086456298828125}
            changes: *16
            calls: *27
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *26
          logs: {}
          state:
            clock: {start: 1798745594.6915078, length: 0.3072195053100586}
            changes: *16
            calls: *27
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &48
            - *3
            - *4
            - *5
            - {slot: A, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: duplicate key value violates unique constraint "users_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *18, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace: &50
            - *39
            - *40
            - *41
            - [&56 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&57 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&58 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &59 [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&60 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *38
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745593.6423037, length: 0.5545334815979004}
              changes: *16
              calls: &51 [*46, *46]
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *38
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745595.063226, length: 0.5855565071105957}
              changes: *16
              calls: *51
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *6
            - *7
            - *52
            - *53
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *39
            - *40
            - *41
            - *55
            - [*56, 5]
            - [*57, 6]
            - [*58, 7]
            - *59
            - [*60, 4]
            reached: 1
            exchanges: *38
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745596.1460176, length: 0.6425411701202393}
              changes: *16
              calls: *51
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*9, [&62 {file: server.py, line: 31, function: send, is_package: false}, &61 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*10, [{file: server.py, line: 33, function: send, is_package: false}, *61]]]
          naming_table: [[2447748379, *62]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
