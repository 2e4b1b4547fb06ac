Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &18
        - &12 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &4 {Sql: [[INSERT INTO tags VALUES ('new'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &20 [&28 [&25 {id: &8 {actor: A, label: 1598007887, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &14 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 1598007887, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798582520.0313838, length: 13.43578052520752}
          changes: &10 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [13567, 17669, 24516, 27054, 33221, 33383, 34155, 34369, 34455, 34869, 36327, 36931, 37015, 37923, 38389, 38641, 39327, 42581, 43353, 43481, 44097, 45679]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582533.711973, length: 11.255281448364258}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &36
        - *12
        - *13
        events: &37 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &38 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &39 {A: *2}
        logs: {}
        state:
          clock: {start: 1798582544.9924927, length: 2.4708192348480225}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &21
        - *15
        - *16
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &23 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &24 {B: *2}
        logs: {}
        state:
          clock: {start: 1798582547.4831603, length: 1.9885680675506592}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582549.5006535, length: 3.246731996536255}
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
          plan: {order: [B], pauses: []}
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798582556.0195835, length: 1.5085711479187012}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582557.5400958, length: 2.890606641769409}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798582560.4490182, length: 3.6251494884490967}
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
            plan: &26 {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *15
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &27 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*25, 1], [&29 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], &30 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&31 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &32
              A: &42
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 97, in duplicate_key\n    db.execute(\"INSERT INTO tags VALUES ('new')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_pkey\"\nDETAIL:  Key (name)=(new) already exists.\n"
              B: *2
            logs: {}
            state:
              clock: {start: 1798582553.9600217, length: 2.0443878173828125}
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
          - plan: *26
            fault: null
            steps: &33
            - *12
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *27, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &34 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &35 [*28, &41 [*29, 2], *30, [*31, 1]]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798582564.1015558, length: 4.2386696338653564}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *26
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798582568.381268, length: 5.936074733734131}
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
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582578.1801188, length: 2.5070884227752686}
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
            plan: {order: [A, B], pauses: [*14, *17]}
            fault: null
            steps:
            - *12
            - *13
            - *40
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *27, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*28, *41, [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings:
              A: *2
              B: *42
            logs: {}
            state:
              clock: {start: 1798582574.3404076, length: 3.8301093578338623}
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
    follow_ups:
    - - error
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1598007887, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &44 {file: kinds.py, line: 96, function: duplicate_key, is_package: false}, &43 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 2526893565, occurrence: 0}, [&45 {file: kinds.py, line: 97, function: duplicate_key, is_package: false}, *43]]]
          naming_table: [[1598007887, *44], [2526893565, *45]]
        fix: Untried
  unchecked: []
  aborted: null
