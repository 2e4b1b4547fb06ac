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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /double], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/double"
    headers: [[host, !bytes "127.0.0.1:24902"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &4 {Sql: [[SELECT 2 * touched + 1 AS touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Sql: [['UPDATE counters SET total = 9, touched = $1 WHERE name = ''likes''', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 1002822693, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2489127803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /double, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &32
        - &10
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "9", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /double, POST /double], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [touched], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &14 {Sql: [['UPDATE counters SET total = 9, touched = $1 WHERE name = ''likes''', ["3"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &29 [&31 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &15 {actor: B, label: 1002822693, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &16 {actor: B, label: 2489127803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &30 [*8, &17 {slot: B, request: POST /double, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798745659.810054, length: 0.1987764835357666}
          changes: &19
          - *10
          - table: *1
            row: [likes, "9", "3"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13718, 17225, 19244, 28838, 33455, 33703, 33731, 36401, 37655, 38051, 39663, 40891, 40987, 41229, 44151, 44585, 45151, 45217, 45459, 45661, 46055, 46653]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &24 [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*17, *8]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798745660.0449584, length: 0.21580266952514648}
          changes: *19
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
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745660.57105, length: 0.2736060619354248}
            changes: *19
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
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745660.866011, length: 0.2935373783111572}
            changes: *19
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
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745661.7546208, length: 0.28688597679138184}
            changes: *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &34
            - *2
            - *3
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &36 [*31, [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745660.3290021, length: 0.2163858413696289}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745661.201405, length: 0.1843409538269043}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745661.4369702, length: 0.2836475372314453}
              changes: *32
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
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*6, [{file: server.py, line: 18, function: one, is_package: false}, &38 {file: server.py, line: 210, function: double, is_package: false}, &37 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*7, [&39 {file: server.py, line: 211, function: double, is_package: false}, *37]]]
          naming_table: [[1002822693, *38], [2489127803, *39]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
