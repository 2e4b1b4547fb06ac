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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /add_line], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/add_line"
    headers: [[host, !bytes "127.0.0.1:20771"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &8 {Sql: [[SELECT vars FROM session WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [vars], first: ["'draft'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &21 {Sql: [[SELECT id FROM invoices WHERE order_id = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &23 {Sql: [[INSERT INTO invoices (order_id) VALUES (9) RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &9 {Sql: [[SELECT count(*) FROM invoices, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &11 {actor: A, label: 2447748379, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &12 {actor: A, label: 1598021197, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &13 {actor: A, label: 1633744718, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &14 {actor: A, label: 1890879394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &15 {actor: A, label: 2237796603, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /add_line, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &18
            name: invoices
            columns: [&2 {name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "9", null]
          count: 1
        - {table: &3 {name: session, columns: [*2, {name: vars, is_key: false, data_type: "", is_generated: false}], quoted: public.session, is_view: false}, row: ["1", "1"], count: 1}
        - &19 {table: *3, row: ["1", draft], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /add_line, POST /add_line], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &38 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *4
        - *5
        - *6
        - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [vars], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &41
        - &43 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &24 {actor: B, label: 2447748379, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &25 {actor: B, label: 2237796603, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &42 [*16, &26 {slot: B, request: POST /add_line, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798747267.6169791, length: 0.18403315544128418}
          changes:
          - table: *18
            row: ["3", "9", null]
            count: 1
          - {table: *3, row: ["1", "3"], count: 1}
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [17681, 21292, 28931, 29308, 33031, 33263, 33487, 33799, 34839, 35047, 35533, 36255, 36687, 36945, 37807, 38953, 40487, 41543, 42703, 43741, 45573, 46417]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &30 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["4"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [vars], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &36
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &45 {actor: B, label: 1598021197, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &46 {actor: B, label: 1633744718, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &47 {actor: B, label: 1890879394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &37 [*26, *16]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798747267.8298702, length: 0.16216087341308594}
          changes:
          - table: *18
            row: ["4", "9", null]
            count: 1
          - {table: *3, row: ["1", "4"], count: 1}
          - *19
          calls: []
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
          steps:
          - *30
          - *31
          - *32
          - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["7"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [vars], first: ["7"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *27
          logs: {}
          state:
            clock: {start: 1798747268.2133684, length: 0.17513084411621094}
            changes:
            - table: *18
              row: ["7", "9", null]
              count: 1
            - {table: *3, row: ["1", "7"], count: 1}
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *38
          fault: null
          steps:
          - *4
          - *5
          - *6
          - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["8"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [vars], first: ["8"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *27
          logs: {}
          state:
            clock: {start: 1798747268.442562, length: 0.18240141868591309}
            changes:
            - table: *18
              row: ["8", "9", null]
              count: 1
            - {table: *3, row: ["1", "8"], count: 1}
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *38
          fault: null
          steps:
          - *4
          - *5
          - *6
          - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["13"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [vars], first: ["13"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *27
          logs: {}
          state:
            clock: {start: 1798747269.1425335, length: 0.13033747673034668}
            changes:
            - table: *18
              row: ["13", "9", null]
              count: 1
            - {table: *3, row: ["1", "13"], count: 1}
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - &49 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["5"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["6"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &53 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &54
            - *43
            - *44
            - [&57 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&58 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &59 [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &60 [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&61 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&62 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *42
            endings: *27
            logs: {}
            state:
              clock: {start: 1798747268.0276892, length: 0.1588287353515625}
              changes:
              - table: *18
                row: ["5", "9", null]
                count: 1
              - table: *18
                row: ["6", "9", null]
                count: 1
              - {table: *3, row: ["1", "6"], count: 1}
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps:
            - *4
            - *5
            - *6
            - *49
            - *50
            - *51
            - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["9"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["10"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: *53
            trace: *54
            reached: 1
            exchanges: *42
            endings: *27
            logs: {}
            state:
              clock: {start: 1798747268.657349, length: 0.2282266616821289}
              changes:
              - table: *18
                row: ["10", "9", null]
                count: 1
              - table: *18
                row: ["9", "9", null]
                count: 1
              - {table: *3, row: ["1", "10"], count: 1}
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          - plan: *48
            fault: null
            steps:
            - *4
            - *5
            - *6
            - *49
            - *50
            - *51
            - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["11"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["12"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: *53
            trace: *54
            reached: 1
            exchanges: *42
            endings: *27
            logs: {}
            state:
              clock: {start: 1798747268.9152043, length: 0.21260571479797363}
              changes:
              - table: *18
                row: ["11", "9", null]
                count: 1
              - table: *18
                row: ["12", "9", null]
                count: 1
              - {table: *3, row: ["1", "12"], count: 1}
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - {slot: A, statement: &55 {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["15"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *7
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Answered: 8}, {Ended: A}]
            trace:
            - *43
            - *44
            - *56
            - [*57, 4]
            - [*58, 5]
            - *59
            - *60
            - [*61, 3]
            - [*62, 8]
            reached: 1
            exchanges: *42
            endings: *27
            logs: {}
            state:
              clock: {start: 1798747269.6271574, length: 0.2567310333251953}
              changes:
              - table: *18
                row: ["15", "9", null]
                count: 1
              - {table: *3, row: ["1", "15"], count: 1}
              - *19
              calls: []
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
      - Reference:
          plan: &63 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *30
          - *31
          - *32
          - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["25"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace: &65
          - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *46, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *47, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &66 [*26]
          endings: &67 {B: *17}
          logs: {}
          state:
            clock: {start: 1798747273.499973, length: 0.1177973747253418}
            changes:
            - table: *18
              row: ["25", "9", null]
              count: 1
            - {table: *3, row: ["1", "25"], count: 1}
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *63
          fault: null
          steps:
          - *30
          - *31
          - *32
          - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["26"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *67
          logs: {}
          state:
            clock: {start: 1798747273.6655977, length: 0.10410451889038086}
            changes:
            - table: *18
              row: ["26", "9", null]
              count: 1
            - {table: *3, row: ["1", "26"], count: 1}
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&69 {file: server.py, line: 201, function: add_line, is_package: false}, &68 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*13, [&70 {file: server.py, line: 202, function: add_line, is_package: false}, *68]]]
          naming_table: [[1598021197, *69], [1633744718, *70]]
        fix: {Tried: [{UniqueIndex: {table: invoices, columns: [order_id]}}, {Verified: {schedules: 4, errors: [Constraint]}}]}
  unchecked: []
  independent: []
  aborted: null
