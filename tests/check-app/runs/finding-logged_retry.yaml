Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[logged_retry, logged_retry], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &28 {slot: A, statement: &1 {Sql: [[SELECT views FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [views], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &6 {Sql: [[UPDATE accounts SET views = $1 WHERE id = 1 AND views = $2, ["1", "0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [views], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE accounts SET views = $1 WHERE id = 1 AND views = $2, ["2", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&29 [{id: &11 {actor: A, label: 3675079311, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 310324003, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 3675079311, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 310324003, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /logged_retry, status: 200, location: null, is_dropped: false, body: []}, &13 {slot: B, request: POST /logged_retry, status: 200, location: null, is_dropped: false, body: []}]
        endings: &15 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798592324.0758584, length: 0.4084737300872803}
          changes: &16
          - &30
            table: &4
              name: accounts
              columns: [&32 {name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "0"]
            count: -1
          - &31
            table: *4
            row: ["1", "100", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12073, 12133, 17306, 26377, 34899, 34913, 35229, 36025, 36905, 37911, 38137, 38265, 39147, 39477, 39619, 40883, 41853, 42323, 42847, 43477, 43507, 46541]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &26 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592324.5384233, length: 0.40674471855163574}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592319.2503173, length: 0.5332043170928955}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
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
            clock: {start: 1798592325.659436, length: 0.2863903045654297}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &34
            - *28
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[INSERT INTO retry_log DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &36
            - *29
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &38 {actor: A, label: 2513733918, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: {actor: A, label: 3675079311, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: {actor: A, label: 310324003, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592325.070938, length: 0.5266540050506592}
              changes:
              - *30
              - *31
              - {table: &37 {name: retry_log, columns: [*32], quoted: public.retry_log, is_view: false}, row: ["1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592326.0980325, length: 2.1944644451141357}
              changes:
              - *30
              - *31
              - {table: *37, row: ["2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592328.3967621, length: 3.5708858966827393}
              changes:
              - *30
              - *31
              - {table: *37, row: ["3"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE accounts SET views = 1 WHERE id = 1 AND views = 0
        sources:
          was_tried: true
          traces: [[*12, [&40 {file: server.py, line: 138, function: logged_retry, is_package: false}, &39 {file: server.py, line: 207, function: do_POST, is_package: false}]], [*38, [&41 {file: server.py, line: 141, function: logged_retry, is_package: false}, *39]]]
          naming_table: [[310324003, *40], [2513733918, *41]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
