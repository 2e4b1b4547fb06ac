Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, session, shelves, users]
    indirect: [ensure_invoice]
    routines: [ensure_invoice]
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /add_line], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/add_line"
    headers: [[host, !bytes "127.0.0.1:24059"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
          clock: {start: 1798703719.6876493, length: 0.09014010429382324}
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
          ports: &28 [14278, 22287, 22460, 26146, 33447, 33931, 35603, 35833, 36533, 37245, 38545, 38555, 38969, 39199, 39511, 40935, 42781, 43371, 45219, 45531, 45867, 45985]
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
          clock: {start: 1798703719.787159, length: 0.05114459991455078}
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
            clock: {start: 1798703720.0395536, length: 0.19065427780151367}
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
            clock: {start: 1798703720.238865, length: 0.10444879531860352}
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
            clock: {start: 1798703720.9733238, length: 0.09095501899719238}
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
              clock: {start: 1798703719.8512833, length: 0.1691422462463379}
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
              clock: {start: 1798703720.3556616, length: 0.1764528751373291}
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
              clock: {start: 1798703720.542243, length: 0.12536907196044922}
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - {slot: A, statement: &55 {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["14"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798703721.0857396, length: 0.13956451416015625}
              changes:
              - table: *18
                row: ["14", "9", null]
                count: 1
              - {table: *3, row: ["1", "14"], count: 1}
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
          - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["23"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798703722.3613172, length: 0.0698709487915039}
            changes:
            - table: *18
              row: ["23", "9", null]
              count: 1
            - {table: *3, row: ["1", "23"], count: 1}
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
          - {slot: B, statement: {Sql: [[UPDATE session SET vars = $1 WHERE id = 1, ["24"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *67
          logs: {}
          state:
            clock: {start: 1798703722.4583607, length: 0.04699826240539551}
            changes:
            - table: *18
              row: ["24", "9", null]
              count: 1
            - {table: *3, row: ["1", "24"], count: 1}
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
          traces: [[*12, [&69 {file: server.py, line: 201, function: add_line, is_package: false}, &68 {file: server.py, line: 213, function: do_POST, is_package: false}]], [*13, [&70 {file: server.py, line: 202, function: add_line, is_package: false}, *68]]]
          naming_table: [[1598021197, *69], [1633744718, *70]]
        fix: {Tried: [{UniqueIndex: {table: invoices, columns: [order_id]}}, {Verified: {schedules: 4, errors: [Constraint]}}]}
  unchecked: []
  independent: []
  aborted: null
