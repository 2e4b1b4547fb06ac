Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[two_reads, two_reads], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &33 {slot: A, statement: &1 {Sql: [['SELECT name, value FROM settings ORDER BY name DESC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [name, value], first: ["'invoice'", "41"], count: 2}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &2 {Sql: [[SELECT value FROM settings WHERE name = 'invoice', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [value], first: ["41"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &8 {Sql: [[UPDATE settings SET value = $1 WHERE name = 'invoice', ["42"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [name, value], first: ["'invoice'", "42"], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [value], first: ["42"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &11 {Sql: [[UPDATE settings SET value = $1 WHERE name = 'invoice', ["43"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &26
        - &36 [{id: &15 {actor: A, label: 1532736885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &16 {actor: A, label: 1349182407, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 1422849302, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: B, label: 1532736885, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &13 {actor: B, label: 1349182407, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 1422849302, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [&19 {slot: A, request: POST /two_reads, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &18 {slot: B, request: POST /two_reads, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &20 {A: &4 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798745306.1190042, length: 0.37340664863586426}
          changes: &21 [&38 {table: &5 {name: settings, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.settings, is_view: false}, row: [invoice, "41"], count: -1}, {table: *5, row: [invoice, "43"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [16028, 20480, 23276, 25773, 33799, 34083, 34723, 35369, 36389, 37629, 38389, 39463, 41459, 42405, 43439, 43759, 43833, 44015, 45101, 45243, 45483, 45581]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &31
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*18, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745306.563565, length: 0.3951749801635742}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745301.5087216, length: 0.5397071838378906}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745307.5529172, length: 0.22432827949523926}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745307.8395066, length: 0.314105749130249}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &40
            - *33
            - *34
            - *35
            - &44 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &42
            - *36
            - *37
            - [&47 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&48 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&49 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&50 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *27
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745307.1066358, length: 0.38593125343322754}
              changes: &43 [*38, {table: *5, row: [invoice, "42"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *27
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745308.2414217, length: 0.3600454330444336}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *15, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - *46
            - *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *36
            - [*47, 2]
            - [*48, 3]
            - [*49, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*50, 5]
            reached: 1
            exchanges: *27
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745309.3844216, length: 0.3490867614746094}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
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
      - window_end: UPDATE settings SET value = 42 WHERE name = 'invoice'
        sources:
          was_tried: true
          traces: [[*15, [&52 {file: server.py, line: 138, function: two_reads, is_package: false}, &51 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*17, [&53 {file: server.py, line: 141, function: two_reads, is_package: false}, *51]]]
          naming_table: [[1532736885, *52], [1422849302, *53]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
