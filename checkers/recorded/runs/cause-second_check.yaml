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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /watch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/watch"
    headers: [[host, !bytes "127.0.0.1:28973"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Sql: [[SELECT number FROM invoices WHERE order_id = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [number], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &12 {Sql: [[SELECT count(*) FROM invoices WHERE order_id = 5 AND number IS NULL, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &14 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (5, NULL)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &15 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 2511774473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 1201591661, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 2671899715, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &10 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "5", null], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /watch, POST /watch], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - *1
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &16 {Rows: {columns: [number], first: ['NULL'], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &29 [&31 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], &32 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &17 {actor: B, label: 2511774473, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &30 [*8, &18 {slot: B, request: POST /watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798743947.6641269, length: 0.12443995475769043}
          changes: [{table: *10, row: ["3", "5", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [19922, 20727, 22693, 29517, 33729, 33839, 34075, 34301, 34447, 35539, 36159, 36645, 37263, 38117, 38137, 39701, 41555, 42951, 44559, 45157, 45743, 46699]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &24 [[{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &33 {actor: B, label: 1201591661, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &34 {actor: B, label: 2671899715, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*18, *8]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798743947.8014166, length: 0.10078024864196777}
          changes: [{table: *10, row: ["4", "5", null], count: 1}]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *19
          logs: {}
          state:
            clock: {start: 1798743948.0542066, length: 0.09699821472167969}
            changes: [{table: *10, row: ["7", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *19
          logs: {}
          state:
            clock: {start: 1798743948.1737597, length: 0.09772443771362305}
            changes: [{table: *10, row: ["8", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *19
          logs: {}
          state:
            clock: {start: 1798743949.0206459, length: 0.20921754837036133}
            changes: [{table: *10, row: ["13", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &36
            - *1
            - *2
            - *3
            - &39 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &37 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &38
            - *31
            - *32
            - [&42 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&43 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&44 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798743947.926811, length: 0.11154580116271973}
              changes:
              - table: *10
                row: ["5", "5", null]
                count: 1
              - table: *10
                row: ["6", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798743948.2937095, length: 0.14585614204406738}
              changes:
              - table: *10
                row: ["10", "5", null]
                count: 1
              - table: *10
                row: ["9", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798743948.4570303, length: 0.14345574378967285}
              changes:
              - table: *10
                row: ["11", "5", null]
                count: 1
              - table: *10
                row: ["12", "5", null]
                count: 1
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
      - {Window: [[race, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            - *41
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *31
            - [*42, 2]
            - [*43, 3]
            - [*44, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798743949.7591286, length: 0.1774578094482422}
              changes: [{table: *10, row: ["16", "5", null], count: 1}]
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
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*6, [{file: server.py, line: 18, function: one, is_package: false}, {file: server.py, line: 219, function: watch, is_package: false}, &45 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*7, [&46 {file: server.py, line: 220, function: watch, is_package: false}, *45]]]
          naming_table: [[2671899715, *46]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
