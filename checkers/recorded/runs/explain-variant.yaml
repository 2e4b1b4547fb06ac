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
  recording: {requests: 3, writing: 3, merged: 0, filtered: 2, checked: ['POST /graphql like [deletes invoices]'], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/graphql"
    headers: &2 [[host, !bytes "127.0.0.1:15358"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 48]], &9 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes "{\"query\": \"mutation { like }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &10 {slot: A, statement: &4 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &23 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &12 {slot: A, statement: &24 {Sql: [[DELETE FROM invoices WHERE order_id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &25 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&6 [{id: &15 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &7 [{id: &16 {actor: A, label: 2480167815, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &17 {actor: A, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &8 [&18 {slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &44
        - &20
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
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
    uri: "/graphql"
    headers: *2
    body: !bytes "{\"query\": \"mutation { like }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &14 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*6, *7]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: *1
          row: [likes, "1", "0"]
          count: -1
        - &21
          table: *1
          row: [likes, "2", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:15358"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 49]], *9]
    body: !bytes "{\"query\": \"mutation { touch }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[SELECT touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: {actor: A, label: 2323093942, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 3274301023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: *1
          row: [likes, "2", "0"]
          count: -1
        - table: *1
          row: [likes, "2", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [['POST /graphql like [deletes invoices]', 'POST /graphql like [deletes invoices]'], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - *10
        - *11
        - *12
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &40
        - &42 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &26 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &27 {actor: B, label: 2480167815, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &41 [*18, &28 {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &29 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798745699.84525, length: 0.16389203071594238}
          changes: &30
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [15019, 16054, 24997, 26349, 33673, 33695, 33739, 33761, 34113, 34263, 35083, 35217, 36003, 36707, 37071, 37217, 38625, 38807, 40821, 42393, 43723, 45429]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *25, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &35
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &36 [*28, *18]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798745700.04983, length: 0.34239912033081055}
          changes: *30
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745700.7611885, length: 0.2085719108581543}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745701.0224607, length: 0.34110069274902344}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745702.216865, length: 0.29755353927612305}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: &46
            - *10
            - *11
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &48
            - *42
            - [&50 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&51 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&52 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745700.4429243, length: 0.26334381103515625}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745701.450187, length: 0.3301887512207031}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745701.8189542, length: 0.36852574348449707}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *15, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: *38
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *42
            - *49
            - [*50, 3]
            - [*51, 4]
            - [*52, 2]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745702.6356516, length: 0.49555444717407227}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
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
          traces: [[*15, [{file: server.py, line: 18, function: one, is_package: false}, &54 {file: server.py, line: 78, function: like, is_package: false}, &53 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*16, [&55 {file: server.py, line: 79, function: like, is_package: false}, *53]]]
          naming_table: [[1425953286, *54], [2480167815, *55]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
