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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &26 {slot: A, statement: &1 {Sql: [[SELECT pg_advisory_xact_lock(1), []]]}, preamble: &2 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &4 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &22
        - &33 [{id: &12 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: &13 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &23 [{slot: A, request: POST /old_snapshot/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /old_snapshot/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &24 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793477.7128048, length: 0.5312657356262207}
          changes: [{table: &17 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [16995, 17547, 19715, 23721, 33715, 33717, 33927, 34725, 35657, 35933, 35971, 36889, 36995, 37955, 39121, 41555, 41587, 43443, 43851, 44055, 45855, 46555]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &42 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &38
        - &49 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &41 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &39 [{slot: B, request: POST /old_snapshot/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /old_snapshot/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &40 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798793478.3576293, length: 0.39971160888671875}
          changes: [{table: *17, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793478.8037026, length: 0.48927736282348633}
          changes: [{table: *17, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *29
            - *30
            - *31
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *33
            - *34
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793479.4161122, length: 0.27442121505737305}
              changes: [{table: *17, row: ["5", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798793480.8324015, length: 0.3000631332397461}
            changes: [{table: *17, row: ["9", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - *44
            - *45
            - *46
            - *47
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *49
            - *50
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1798793480.467238, length: 0.31765174865722656}
              changes: [{table: *17, row: ["8", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
