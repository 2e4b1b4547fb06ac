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
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &39 {slot: A, statement: &6 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &7 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Redis: {name: SET, text: SET stock 1 EX 3600, arguments: [!bytes 'stock', [49], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &3 {Sql: [[UPDATE items SET stock = 7 WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &5 {Redis: {name: DEL, text: DEL stock, arguments: [!bytes 'stock'], keys: [[DEL, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &21
        - &44 [{id: &10 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &11 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&46 {id: &12 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: &8 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &48 [{id: &9 {actor: B, label: 3261319649, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /stale_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &13 {slot: B, request: POST /stale_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &15 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798793542.100242, length: 0.37240076065063477}
          changes: &16
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "1", null]
            count: -1
          - table: *2
            row: ["1", "7", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [21442, 23923, 26482, 28544, 32797, 34019, 35297, 35433, 35553, 35989, 36487, 37147, 38393, 39075, 39879, 39895, 42479, 43741, 43983, 44137, 45625, 45839]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &28 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &53 {Rows: {columns: [stock], first: ["7"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: &30 {Redis: {name: SET, text: SET stock 7 EX 3600, arguments: [!bytes 'stock', [55], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &26
        - &31 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &34 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793542.5536585, length: 0.39059019088745117}
          changes: *16
          calls: []
          violation: null
          keys: [[[0, !bytes 'stock'], "7"]]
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
          clock: {start: 1798793543.0424833, length: 0.47849321365356445}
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
            clock: {start: 1798793544.3276548, length: 0.34444546699523926}
            changes: *16
            calls: []
            violation: null
            keys: [[[0, !bytes 'stock'], "7"]]
            expired_keys: []
            ports: *17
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
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793544.820377, length: 0.35637569427490234}
            changes: *16
            calls: []
            violation: null
            keys: [[[0, !bytes 'stock'], "7"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793545.3717508, length: 0.6885111331939697}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: &36
          - *28
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &37 [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: &38
          - *31
          - [*32, 2]
          - [*33, 1]
          - *34
          - *35
          reached: 0
          exchanges: *27
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793546.1956701, length: 0.3452880382537842}
            changes: *16
            calls: []
            violation: null
            keys: [[[0, !bytes 'stock'], "7"]]
            expired_keys: []
            ports: *17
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
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793546.680875, length: 1.552865982055664}
            changes: *16
            calls: []
            violation: null
            keys: [[[0, !bytes 'stock'], "7"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *27
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793548.3069985, length: 0.27368760108947754}
            changes: *16
            calls: []
            violation: null
            keys: [[[0, !bytes 'stock'], "7"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *39
          - *40
          - *41
          - *42
          - *43
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
          trace:
          - *44
          - *45
          - [*46, 3]
          - [*47, 2]
          - *48
          reached: 0
          exchanges: *22
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793548.695666, length: 0.3132438659667969}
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
            plan: &49 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &50
            - *39
            - *40
            - *42
            - *41
            - &54 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &51 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &52
            - *44
            - *45
            - [&55 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&57 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793543.8398147, length: 0.3840939998626709}
              changes: *16
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793549.1467142, length: 0.33362746238708496}
              changes: *16
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *39
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *53, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *54
            - {slot: A, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *44
            - [*55, 2]
            - [*56, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*57, 4]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793550.2958622, length: 0.33255648612976074}
              changes: *16
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "7"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *58
            - *29
            - *59
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *31
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *27
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793550.7383537, length: 0.6618006229400635}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups:
    - - cache
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*11, [{file: rows.py, line: 38, function: sql, is_package: false}, &61 {file: rows.py, line: 81, function: stock, is_package: false}, &60 {file: rows.py, line: 241, function: stale_cache, is_package: false}]], [*12, [*60]]]
          naming_table: [[3463327077, *61]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
