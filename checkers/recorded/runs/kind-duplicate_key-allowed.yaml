Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &25 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &4 {Sql: [[INSERT INTO tags VALUES ('new'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&26 [&29 {id: &8 {actor: A, label: 1598007887, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &24 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 1598007887, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798744440.5927923, length: 5.090216159820557}
          changes: &10 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [14427, 23528, 24053, 25504, 33431, 34277, 34643, 35595, 35753, 35943, 36929, 37575, 37693, 38565, 38749, 38763, 41129, 44375, 44701, 44791, 46371, 46625]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&41 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744445.713373, length: 5.646243572235107}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744435.4197333, length: 5.12213134765625}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &19 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &20
          - *16
          - *17
          events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &22 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: []
          endings: &23 {B: *2}
          logs: {}
          state:
            clock: {start: 1798744458.5937064, length: 2.722356081008911}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744461.3582199, length: 2.5767691135406494}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *25
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &28 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*26, &44 [&30 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], &31 [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&32 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &33
              A: &42
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 97, in duplicate_key\n    db.execute(\"INSERT INTO tags VALUES ('new')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n"
              B: *2
            logs: {}
            state:
              clock: {start: 1798744453.709646, length: 4.844200849533081}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps:
            - *16
            - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*29, 1], [*30, 0], *31, [*32, 2]]
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744463.9595566, length: 3.023857831954956}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *8, unaffected: []}]}
      - Reference:
          plan: &35 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &36
          - *25
          - *34
          events: &37 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &38 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: []
          endings: &39 {A: *2}
          logs: {}
          state:
            clock: {start: 1798744470.8787718, length: 2.158113956451416}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *39
          logs: {}
          state:
            clock: {start: 1798744473.079768, length: 2.172286033630371}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *16
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*41, &47 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &45
              A: *2
              B: *42
            logs: {}
            state:
              clock: {start: 1798744467.0192785, length: 3.8195817470550537}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24, *18], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *34
            - *43
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*26, *44, [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *45
            logs: {}
            state:
              clock: {start: 1798744475.2968552, length: 2.8511602878570557}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*18, *24], swaps_workers: false}
            fault: null
            steps:
            - *16
            - *17
            - *40
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*41, *47, [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744478.1576836, length: 3.338688373565674}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*8, [{file: kinds.py, line: 41, function: one, is_package: false}, &49 {file: kinds.py, line: 96, function: duplicate_key, is_package: false}, &48 {file: kinds.py, line: 252, function: null, is_package: false}]], [*24, [&50 {file: kinds.py, line: 97, function: duplicate_key, is_package: false}, *48]]]
          naming_table: [[1598007887, *49], [2526893565, *50]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
