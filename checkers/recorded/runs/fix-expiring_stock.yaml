Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &28 {slot: A, statement: &1 {Redis: {name: GET, text: GET seats, arguments: [!bytes 'seats'], keys: [[GET, !bytes 'seats']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &6 {Redis: {name: SET, text: SET seats 4 EX 3600, arguments: [!bytes 'seats', [52], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'seats']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Redis: {name: SET, text: SET seats 3 EX 3600, arguments: [!bytes 'seats', [51], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'seats']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &21
        - &31 [{id: &11 {actor: A, label: 2210863260, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [&40 {id: &12 {actor: A, label: 2581235568, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &13 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &8 {actor: B, label: 2210863260, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &9 {actor: B, label: 2581235568, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &36 [{id: &10 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &22 [&15 {slot: A, request: POST /expiring_stock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &14 {slot: B, request: POST /expiring_stock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799143079.155829, length: 0.1051640510559082}
          changes: [{table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}, {table: *5, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'seats'], "3"]]
          expired_keys: []
          ports: &17 [20808, 25463, 25680, 27423, 33655, 34565, 36869, 37025, 37535, 37897, 38207, 38635, 38783, 39021, 39211, 39313, 41913, 42037, 43859, 45067, 45103, 46481]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &57 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &26
        - &59 [&43 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [&44 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&45 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&46 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &47 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &48 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1799143079.2860184, length: 0.1526191234588623}
          changes: [{table: *5, row: ["5", "1"], count: 1}, {table: *5, row: ["6", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'seats'], "3"]]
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
        endings: *16
        logs: {}
        state:
          clock: {start: 1799143079.4597194, length: 0.14066100120544434}
          changes: [{table: *5, row: ["7", "1"], count: 1}, {table: *5, row: ["8", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'seats'], "3"]]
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143079.8312466, length: 0.16350603103637695}
            changes: [{table: *5, row: ["11", "1"], count: 1}, {table: *5, row: ["12", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143080.4723508, length: 0.11292386054992676}
            changes: [{table: *5, row: ["13", "1"], count: 1}, {table: *5, row: ["14", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143080.7038286, length: 0.14308500289916992}
            changes: [{table: *5, row: ["15", "1"], count: 1}, {table: *5, row: ["16", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *28
          - *29
          - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &38 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &39 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *31
          - *32
          - &41 [*33, 3]
          - [*34, 2]
          - *35
          - *36
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143080.8667192, length: 0.08700442314147949}
            changes: [{table: *5, row: ["17", "1"], count: 1}, {table: *5, row: ["18", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143080.9802592, length: 1.2193269729614258}
            changes: [{table: *5, row: ["19", "1"], count: 1}, {table: *5, row: ["20", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *28
          - *37
          - *29
          - *38
          - *39
          - *30
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *31
          - [*40, 2]
          - *41
          - [*34, 1]
          - *35
          - *36
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143082.228046, length: 0.15690231323242188}
            changes: [{table: *5, row: ["21", "1"], count: 1}, {table: *5, row: ["22", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [*43, 1]
          - [*44, 2]
          - [*45, 3]
          - [*46, 0]
          - *47
          - *48
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1799143082.4275444, length: 0.11908435821533203}
            changes: [{table: *5, row: ["23", "1"], count: 1}, {table: *5, row: ["24", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'seats'], "3"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &49 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &50
            - *28
            - *29
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &51 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &52
            - *31
            - [&53 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&54 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&56 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1799143079.6679778, length: 0.1385807991027832}
              changes: [{table: *5, row: ["10", "1"], count: 1}, {table: *5, row: ["9", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "4"]]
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
            endings: *16
            logs: {}
            state:
              clock: {start: 1799143082.579766, length: 0.08011054992675781}
              changes: [{table: *5, row: ["25", "1"], count: 1}, {table: *5, row: ["26", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "4"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *31
            - *32
            - [*53, 3]
            - [*54, 4]
            - [*55, 5]
            - [*56, 2]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1799143082.6890168, length: 0.08232617378234863}
              changes: [{table: *5, row: ["27", "1"], count: 1}, {table: *5, row: ["28", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "3"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *57
            - *58
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *59
            - [&61 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&62 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&63 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1799143082.7852635, length: 0.09805798530578613}
              changes: [{table: *5, row: ["29", "1"], count: 1}, {table: *5, row: ["30", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "4"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *59
            - *60
            - [*61, 3]
            - [*62, 4]
            - [*63, 5]
            - [*64, 2]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1799143082.9151375, length: 0.1480698585510254}
              changes: [{table: *5, row: ["31", "1"], count: 1}, {table: *5, row: ["32", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "3"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'redis: SET seats 4 EX 3600', sources: {was_tried: true, traces: [[*11, &65 [{file: rows.py, line: 273, function: expiring_stock, is_package: false}]], [*12, *65]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
