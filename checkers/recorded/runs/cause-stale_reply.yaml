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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /show_after_touch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/show_after_touch"
    headers: [[host, !bytes "127.0.0.1:27732"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &4 {Sql: [['SELECT total, touched FROM counters', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: [total, touched], first: ["0", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &5 {Sql: [['UPDATE counters SET total = total + 1, touched = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 997874388, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 977915810, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /show_after_touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [48]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &11
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "1", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /show_after_touch, POST /show_after_touch], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [total, touched], first: ["1", "1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &27 [&30 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &14 {actor: B, label: 997874388, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &15 {actor: B, label: 977915810, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &28 [*9, {slot: B, request: POST /show_after_touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &16 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798743963.19812, length: 0.20129752159118652}
          changes: &17
          - *11
          - table: *1
            row: [likes, "2", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12243, 19044, 21481, 23260, 32999, 33043, 33461, 34531, 35519, 36785, 37061, 38833, 39337, 39893, 40713, 41153, 42199, 42951, 43951, 44211, 44955, 45245]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [[{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [&31 {slot: B, request: POST /show_after_touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [48]}, {slot: A, request: POST /show_after_touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798743963.4264457, length: 0.20386767387390137}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743963.834916, length: 0.17750167846679688}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743964.0568416, length: 0.1549971103668213}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743964.7048695, length: 0.11139702796936035}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &32 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &33
            - *2
            - *3
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: &34 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &35 [*30, &37 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &36 [*9, *31]
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743963.6569314, length: 0.13013100624084473}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *36
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743964.241237, length: 0.16527891159057617}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *36
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743964.4272501, length: 0.11974453926086426}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8, *15], swaps_workers: false}
            fault: null
            steps: *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*30, *37, [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *36
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743964.8589249, length: 0.11005568504333496}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - reply
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 18, function: one, is_package: false}, &39 {file: server.py, line: 284, function: show_after_touch, is_package: false}, &38 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*8, [&40 {file: server.py, line: 285, function: show_after_touch, is_package: false}, *38]]]
          naming_table: [[997874388, *39], [977915810, *40]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
