Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: an operation changes the schema, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    is_mutable: true
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &27 {slot: A, statement: &1 {Sql: [[SELECT to_regclass('roles'), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [to_regclass], first: ['NULL'], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &4 {Sql: [[CREATE TABLE roles (name text), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [to_regclass], first: ["'roles'"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &29 [&60 {id: &8 {actor: A, label: 222079699, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &26 {actor: A, label: 1840061393, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 222079699, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &10 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798744527.0304065, length: 5.336136341094971}
          changes: &11 [{table: {name: schema, columns: [{name: object, is_key: true, data_type: "", is_generated: false}, {name: definition, is_key: false, data_type: "", is_generated: false}], quoted: "", is_view: false}, row: [column roles.name, text], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [17421, 19157, 19446, 23837, 33917, 34127, 34317, 36233, 36367, 36431, 36537, 37075, 37833, 39703, 40307, 41079, 41617, 41971, 42927, 43597, 43721, 44261]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - &52 [&48 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [{id: &20 {actor: B, label: 1840061393, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798744533.1719608, length: 5.288364410400391}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798744520.6598248, length: 5.820374011993408}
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
          plan: &21 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &22
          - *17
          - *18
          - *19
          events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &24 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: []
          endings: &25 {B: *2}
          logs: {}
          state:
            clock: {start: 1798744546.479035, length: 3.6896750926971436}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744550.944891, length: 1.9931282997131348}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744557.5702078, length: 4.650555372238159}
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
            plan: &30 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps: &31
            - *27
            - &70 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &46 {Error: {message: relation "roles" already exists, conflict: null}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - &71 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &32 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &33
            - *29
            - [&44 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &66 [&45 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &56 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &34
              A: &50
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 178, in migrate\n    db.execute(\"CREATE TABLE roles (name text)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DuplicateTable: relation \"roles\" already exists\n"
              B: *2
            logs: {}
            state:
              clock: {start: 1798744541.5013862, length: 4.514768362045288}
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
              clock: {start: 1798744563.199874, length: 4.396779537200928}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: &37 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps: &38
            - *27
            - *35
            - *36
            events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
            trace: &40 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
            reached: 0
            exchanges: []
            endings: &41 {A: *2}
            logs: {}
            state:
              clock: {start: 1798744553.266718, length: 3.89961838722229}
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
      - {Window: [[error, 1], {opener: *8, unaffected: []}]}
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: []
          endings: *41
          logs: {}
          state:
            clock: {start: 1798744571.5004168, length: 2.8667795658111572}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: []
          endings: *41
          logs: {}
          state:
            clock: {start: 1798744574.8140311, length: 1.90362548828125}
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
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *35
            - *36
            - *42
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &51 {Error: {message: duplicate key value violates unique constraint "pg_type_typname_nsp_index", conflict: Constraint}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *29
            - *43
            - [*44, 3]
            - [*45, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &49 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &78
              A: *2
              B: &57
                has_succeeded: false
                exit: {Code: 1}
                stdout: ""
                stderr: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/kinds.py\", line 252, in <module>\n    globals()[sys.argv[1]](*sys.argv[2:])\n  File \"/locklab/tests/check-app/kinds.py\", line 178, in migrate\n    db.execute(\"CREATE TABLE roles (name text)\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"pg_type_typname_nsp_index\"\nDETAIL:  Key (typname, typnamespace)=(roles, 2200) already exists.\n"
            logs: {}
            state:
              clock: {start: 1798744567.8383863, length: 3.3053035736083984}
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
            plan: {order: [B, A], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *42
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *47
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &72 [*48, 1]
            - &73 [&54 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &76 [&55 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &61
              A: *2
              B: *50
            logs: {}
            state:
              clock: {start: 1798744577.049882, length: 4.244109630584717}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - *19
            - &58 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *51, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *52
            - *53
            - [*54, 3]
            - [*55, 4]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *56, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &68
              A: *57
              B: *2
            logs: {}
            state:
              clock: {start: 1798744581.7034683, length: 4.404857397079468}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26, *20], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *58
            - &74 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *46, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *59
            - &75 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - &64 [*60, 1]
            - &65 [*44, 0]
            - &67 [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *49, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *61
            logs: {}
            state:
              clock: {start: 1798744586.7424817, length: 4.92476487159729}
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26, *7], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *58
            - *62
            - *18
            - *19
            - *63
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Paused: 4}, {Waited: 2}, {Answered: 4}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *64
            - *65
            - *66
            - *67
            - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *56, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *68
            logs: {}
            state:
              clock: {start: 1798744597.326741, length: 4.185470104217529}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*20, *26], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *42
            - *69
            - *70
            - *28
            - *71
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
            trace:
            - *72
            - *73
            - [&77 {id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744602.016218, length: 4.100142002105713}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*20, *9], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *51, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            - *74
            - *59
            - *75
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *52
            - [*54, 2]
            - *76
            - [*77, 1]
            - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *49, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *78
            logs: {}
            state:
              clock: {start: 1798744610.6319401, length: 3.9683053493499756}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*8, [{file: kinds.py, line: 41, function: one, is_package: false}, &80 {file: kinds.py, line: 177, function: migrate, is_package: false}, &79 {file: kinds.py, line: 252, function: null, is_package: false}]], [*26, [{file: kinds.py, line: 178, function: migrate, is_package: false}, *79]]]
          naming_table: [[222079699, *80]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
