Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, counters, jobs, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[claim, claim], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &19
        - &11 {slot: A, statement: &1 {Sql: [[SELECT 1 FROM releases WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: A, statement: &3 {Sql: [[DELETE FROM releases WHERE id = 1 RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &21 [&42 [&36 {id: &7 {actor: A, label: 3353819884, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&37 {id: &13 {actor: A, label: 854919209, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&38 {id: &6 {actor: B, label: 3353819884, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /claim, status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: POST /claim, status: 404, location: null, is_dropped: false, body: []}]
        endings: &23 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: &24 {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 200 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 404 -\n"}
        state:
          clock: {start: 1798581096.039484, length: 0.12010359764099121}
          changes: &10 [{table: {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &25
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &27 [[&39 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&40 {id: &17 {actor: B, label: 854919209, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&41 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &28 [&18 {slot: B, request: POST /claim, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /claim, status: 404, location: null, is_dropped: false, body: []}]
        endings: &29 {A: *8, B: *9}
        logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 404 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798581096.1877866, length: 0.10405492782592773}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &48
        - *11
        - *12
        events: &49 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &50 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &51 [*14]
        endings: &52 {A: *9}
        logs: {}
        state:
          clock: {start: 1798581096.3031785, length: 0.04339337348937988}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &30
        - *15
        - *16
        events: &31 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &32 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &33 [*18]
        endings: &34 {B: *9}
        logs: {}
        state:
          clock: {start: 1798581096.3709183, length: 0.06827712059020996}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: *24
        state:
          clock: {start: 1798581096.4558887, length: 0.0977632999420166}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *29
          logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 404 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798581096.9066818, length: 0.1498427391052246}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798581097.072182, length: 0.06342959403991699}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: &35 {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 200 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 404 -\n"}
          state:
            clock: {start: 1798581097.3583417, length: 0.13725829124450684}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798581097.5102718, length: 0.09716558456420898}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *29
          logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 404 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798581097.6298716, length: 0.11092948913574219}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: *35
          state:
            clock: {start: 1798581097.7587166, length: 0.08109140396118164}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:37] \"POST /claim HTTP/1.1\" 200 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 404 -\n"}
          state:
            clock: {start: 1798581097.8557074, length: 1.1956217288970947}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*36, 1], [*37, 2], [*38, 0]]
          reached: 0
          exchanges: *22
          endings: *23
          logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 200 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 404 -\n"}
          state:
            clock: {start: 1798581099.0808706, length: 0.1087639331817627}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*39, 1], [*40, 2], [*41, 0]]
          reached: 0
          exchanges: *28
          endings: *29
          logs: {A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 404 -\n", B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798581099.2042463, length: 0.10713362693786621}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &43 {order: [A, B], pauses: [*13]}
            fault: null
            steps: &44
            - *11
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &54 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &45 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &46 [*42, &55 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &47 [{slot: A, request: POST /claim, status: 500, location: null, is_dropped: false, body: []}, *18]
            endings: *29
            logs:
              A: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 500 -\n"
              B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:36] \"POST /claim HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798581096.5710618, length: 0.30736374855041504}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *43
            fault: null
            steps: *44
            events: *45
            trace: *46
            reached: 1
            exchanges: *47
            endings: *29
            logs:
              A: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 500 -\n"
              B: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798581099.335896, length: 0.27080225944519043}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: {order: [A], pauses: []}
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 0
            exchanges: *51
            endings: *52
            logs: {}
            state:
              clock: {start: 1798581097.152949, length: 0.17911434173583984}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *48
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798581099.9140682, length: 0.05426645278930664}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *17]}
            fault: null
            steps:
            - *11
            - *12
            - *53
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *54, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*42, *55, [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*14, {slot: B, request: POST /claim, status: 500, location: null, is_dropped: false, body: []}]
            endings: *23
            logs:
              A: "connect_timeout=10\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 200 -\n"
              B: "connect_timeout=10\nTraceback (most recent call last):\n  File \"/locklab/tests/check-app/coverage/server.py\", line 109, in do_POST\n    status = globals()[self.path[1:]](db) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/coverage/server.py\", line 49, in claim\n    [_] = db.execute(\"DELETE FROM releases WHERE id = 1 RETURNING id\").fetchone()\n    ^^^\nTypeError: cannot unpack non-iterable NoneType object\n127.0.0.1 - - [29/Dec/2026 21:51:39] \"POST /claim HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798581099.6453187, length: 0.25823283195495605}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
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
      - window_end: DELETE FROM releases WHERE id = 1 RETURNING id
        sources:
          was_tried: true
          traces: [[{actor: A, label: 854919209, occurrence: 0}, [&58 {file: server.py, line: 49, function: claim, is_package: false}, &56 {file: server.py, line: 109, function: do_POST, is_package: false}]], [{actor: A, label: 3353819884, occurrence: 0}, [&57 {file: server.py, line: 47, function: claim, is_package: false}, *56]]]
          naming_table: [[3353819884, *57], [854919209, *58]]
        fix: Untried
  unchecked: []
  aborted: null
