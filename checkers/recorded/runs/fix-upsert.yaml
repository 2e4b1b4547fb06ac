Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &27 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &5 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON CONFLICT (name) DO UPDATE SET n = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON CONFLICT (name) DO UPDATE SET n = 2', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &20 [&29 [{id: &10 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &11 {actor: A, label: 620162382, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &8 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &9 {actor: B, label: 620162382, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&13 {slot: A, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &12 {slot: B, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &14 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793331.3963153, length: 0.29212093353271484}
          changes: &15 [{table: &30 {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [21535, 23027, 23781, 24387, 32777, 33631, 33893, 34753, 35993, 39057, 39187, 39231, 39721, 40335, 40361, 40905, 41047, 41807, 42683, 44481, 46131, 46703]
          delay_queues: []
          has_unread_keys: false
      - plan: &22 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &25 [&38 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*12, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793331.7271821, length: 0.25287461280822754}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793332.0268953, length: 0.28645825386047363}
          changes: *15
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
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793332.8031645, length: 0.3128964900970459}
            changes: *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793333.21281, length: 0.2664370536804199}
            changes: *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &32
            - *27
            - *28
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &33 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &34 [*29, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *21
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793332.5139968, length: 0.2524380683898926}
              changes: &35 [{table: *30, row: [new, "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: *21
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793333.494856, length: 0.25601696968078613}
              changes: *35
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *36
            - *37
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*38, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *26
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793333.860433, length: 0.286820650100708}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
      - window_end: INSERT INTO tags VALUES ('new', 1) ON CONFLICT (name) DO UPDATE SET n = 1
        sources:
          was_tried: true
          traces: [[*10, [&39 {file: rows.py, line: 38, function: sql, is_package: false}, &40 {file: rows.py, line: 97, function: tag, is_package: false}, &41 {file: rows.py, line: 155, function: upsert, is_package: false}]], [*11, [*39, &42 {file: rows.py, line: 101, function: insert_tag, is_package: false}, &43 {file: rows.py, line: 156, function: upsert, is_package: false}]]]
          naming_table: [[1961847766, *40], [1961847766, *41], [620162382, *42], [620162382, *43]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
