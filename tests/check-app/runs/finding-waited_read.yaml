Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[waited_read, waited_read], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &29 {slot: A, statement: &1 {Sql: [[SELECT number FROM invoices ORDER BY number DESC LIMIT 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [number], first: ["41"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &52 {Sql: [['INSERT INTO invoices VALUES ($1, $2)', ["42", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [number], first: ["42"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO invoices VALUES ($1, $2)', ["43", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &20
        - &34 [{id: &10 {actor: A, label: 3506209129, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: &11 {actor: A, label: 1179193310, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: B, label: 3506209129, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &8 {actor: B, label: 1179193310, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &21 [&14 {slot: A, request: 'POST /waited_read?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &13 {slot: B, request: 'POST /waited_read?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &15 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798592291.561666, length: 0.7499344348907471}
          changes: &22 [&35 {table: &4 {name: invoices, columns: [{name: number, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: true, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["42", "1"], count: 1}, {table: *4, row: ["43", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [21205, 22526, 24589, 28982, 33215, 33361, 33521, 34263, 34439, 35891, 36707, 38857, 40619, 40621, 41645, 41723, 43945, 45635, 46509, 46583, 46613, 46655]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &49 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: &32 {Sql: [['INSERT INTO invoices VALUES ($1, $2)', ["42", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO invoices VALUES ($1, $2)', ["43", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &26
        - &54 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592292.380684, length: 0.5126798152923584}
          changes: &28 [&36 {table: *4, row: ["42", "2"], count: 1}, {table: *4, row: ["43", "1"], count: 1}]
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
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592286.622538, length: 0.6238405704498291}
          changes: *22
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
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *15
          logs: {}
          state:
            clock: {start: 1798592293.6273332, length: 0.5287220478057861}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &38
            - *29
            - *30
            - &42 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - &43 {slot: B, statement: *32, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            events: &39 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace: &40
            - *34
            - [&45 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&46 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &47 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &48 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *21
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592293.0134003, length: 0.5298094749450684}
              changes: &41 [*35, *36]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *21
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592294.2363615, length: 0.6753532886505127}
              changes: *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *21
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592295.0289376, length: 0.7322156429290771}
              changes: *41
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *42
            - *43
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - *44
            - [*45, 3]
            - [*46, 2]
            - *47
            - *48
            reached: 1
            exchanges: *21
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592295.8238397, length: 0.5240650177001953}
              changes: *41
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *49
            - *50
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: A, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *54
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *27
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592296.4115307, length: 0.44843173027038574}
              changes: *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 43, function: one, is_package: false}, &56 {file: server.py, line: 131, function: waited_read, is_package: false}, &55 {file: server.py, line: 207, function: do_POST, is_package: false}]], [*8, [&57 {file: server.py, line: 132, function: waited_read, is_package: false}, *55]]]
          naming_table: [[3506209129, *56], [1179193310, *57]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
