Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: an operation changes the schema, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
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
    is_mutable: true
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &21
        - &13 {slot: A, statement: &1 {Sql: [[SELECT to_regclass('roles'), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [to_regclass], first: ['NULL'], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &4 {Sql: [[CREATE TABLE roles (name text), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [to_regclass], first: ["'roles'"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &23
        - &29 [&49 {id: &8 {actor: A, label: 222079699, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &16 {actor: A, label: 1840061393, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 222079699, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &10 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798582333.1789458, length: 7.324758291244507}
          changes: &11 [{table: {name: schema, columns: [{name: object, is_key: true, data_type: "", is_generated: false}, {name: definition, is_key: false, data_type: "", is_generated: false}], quoted: "", is_view: false}, row: [column roles.name, text], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [22490, 23102, 28586, 29077, 33273, 33371, 34039, 34497, 36669, 38047, 39919, 40751, 40847, 41133, 43317, 43407, 43745, 44045, 44575, 45721, 46779, 46823]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &17 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &20 {actor: B, label: 1840061393, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798582343.8201313, length: 5.876748323440552}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &35
        - *13
        - *14
        - *15
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &37 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &38 {A: *2}
        logs: {}
        state:
          clock: {start: 1798582352.4227574, length: 2.950343608856201}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &24
        - *17
        - *18
        - *19
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &26 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &27 {B: *2}
        logs: {}
        state:
          clock: {start: 1798582358.0832248, length: 3.7054500579833984}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798582364.7691445, length: 6.969803810119629}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1798582385.415133, length: 2.7946670055389404}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582394.3526728, length: 4.361484527587891}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1798582401.207032, length: 2.9768354892730713}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*16]}
            fault: null
            steps: &31
            - *13
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &43 {Error: {message: relation "roles" already exists, conflict: null}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &32 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &33
            - *29
            - &45 [&41 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &50 [&42 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &52 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &34
              A: &47
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 178, in migrate\n    db.execute(\"CREATE TABLE roles (name text)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DuplicateTable: relation \"roles\" already exists\n"
              B: *2
            logs: {}
            state:
              clock: {start: 1798582380.2794983, length: 2.9145219326019287}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps: *31
            events: *32
            trace: *33
            reached: 1
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798582406.3628032, length: 2.611828565597534}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *30
            fault: null
            steps: *31
            events: *32
            trace: *33
            reached: 1
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798582410.9932427, length: 3.3414578437805176}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: {order: [A], pauses: []}
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 0
            exchanges: []
            endings: *38
            logs: {}
            state:
              clock: {start: 1798582389.899607, length: 2.1524479389190674}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: []
          endings: *38
          logs: {}
          state:
            clock: {start: 1798582422.9796264, length: 3.467031478881836}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9]}
            fault: null
            steps:
            - *13
            - *14
            - *15
            - *39
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &48 {Error: {message: duplicate key value violates unique constraint "pg_type_typname_nsp_index", conflict: Constraint}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *29
            - *40
            - [*41, 3]
            - [*42, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &46 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings:
              A: *2
              B: &53
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 178, in migrate\n    db.execute(\"CREATE TABLE roles (name text)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"pg_type_typname_nsp_index\"\nDETAIL:  Key (typname, typnamespace)=(roles, 2200) already exists.\n"
            logs: {}
            state:
              clock: {start: 1798582417.168492, length: 3.7629621028900146}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16, *20]}
            fault: null
            steps:
            - *13
            - *14
            - *39
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            - *44
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *29
            - *45
            - [&51 {id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *46, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings:
              A: *2
              B: *47
            logs: {}
            state:
              clock: {start: 1798582429.334977, length: 4.484495162963867}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16, *7]}
            fault: null
            steps:
            - *17
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *48, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *19
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Paused: 4}, {Waited: 2}, {Answered: 4}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - [*49, 1]
            - [*41, 0]
            - *50
            - [*51, 2]
            - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *52, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings:
              A: *53
              B: *2
            logs: {}
            state:
              clock: {start: 1798582441.9171588, length: 3.079327344894409}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[error, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [[{actor: A, label: 1840061393, occurrence: 0}, [{file: kinds.py, line: 178, function: migrate, is_package: false}, {file: kinds.py, line: 252, function: null, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
