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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /watch_by_list], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/watch_by_list"
    headers: [[host, !bytes "127.0.0.1:15235"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Sql: [[SELECT number FROM invoices WHERE order_id = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [number], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (5, NULL)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 2511774473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 2671899715, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /watch_by_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &8 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "5", null], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /watch_by_list, POST /watch_by_list], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *1
        - *2
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [number], first: ['NULL'], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &25 [&27 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &13 {actor: B, label: 2511774473, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &26 [*6, &14 {slot: B, request: POST /watch_by_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &15 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798743948.5495617, length: 0.11158514022827148}
          changes: [{table: *8, row: ["3", "5", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [13159, 15335, 23292, 27308, 33771, 34967, 35329, 36563, 36645, 36649, 37355, 38351, 38447, 38601, 39209, 39307, 40765, 41977, 43321, 43799, 44289, 45221]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &20 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &28 {actor: B, label: 2671899715, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &21 [*14, *6]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798743948.6732008, length: 0.11527895927429199}
          changes: [{table: *8, row: ["4", "5", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *15
          logs: {}
          state:
            clock: {start: 1798743949.0311894, length: 0.1941826343536377}
            changes: [{table: *8, row: ["7", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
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
          endings: *15
          logs: {}
          state:
            clock: {start: 1798743949.273623, length: 0.09341645240783691}
            changes: [{table: *8, row: ["8", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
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
          endings: *15
          logs: {}
          state:
            clock: {start: 1798743949.8787873, length: 0.1777048110961914}
            changes: [{table: *8, row: ["13", "5", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: &30
            - *1
            - *2
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &32 [*27, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *26
            endings: *15
            logs: {}
            state:
              clock: {start: 1798743948.8244772, length: 0.1722424030303955}
              changes:
              - table: *8
                row: ["5", "5", null]
                count: 1
              - table: *8
                row: ["6", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
            exchanges: *26
            endings: *15
            logs: {}
            state:
              clock: {start: 1798743949.4266598, length: 0.2456676959991455}
              changes:
              - table: *8
                row: ["10", "5", null]
                count: 1
              - table: *8
                row: ["9", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *26
            endings: *15
            logs: {}
            state:
              clock: {start: 1798743949.6904867, length: 0.10195755958557129}
              changes:
              - table: *8
                row: ["11", "5", null]
                count: 1
              - table: *8
                row: ["12", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*4, [&34 {file: server.py, line: 226, function: watch_by_list, is_package: false}, &33 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*5, [&35 {file: server.py, line: 227, function: watch_by_list, is_package: false}, *33]]]
          naming_table: [[2511774473, *34], [2671899715, *35]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
