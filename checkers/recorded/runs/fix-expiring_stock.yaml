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
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &31 [&37 {id: &11 {actor: A, label: 2210863260, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [&32 {id: &12 {actor: A, label: 2581235568, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &13 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &8 {actor: B, label: 2210863260, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &9 {actor: B, label: 2581235568, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &36 [{id: &10 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &22 [&15 {slot: A, request: POST /expiring_stock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &14 {slot: B, request: POST /expiring_stock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793701.3569345, length: 0.34421539306640625}
          changes: [{table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}, {table: *5, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'seats'], "3"]]
          expired_keys: []
          ports: &17 [15180, 15274, 15761, 29835, 32963, 32983, 33291, 35071, 35257, 35403, 35413, 36141, 36825, 37959, 39935, 41105, 43123, 43471, 44727, 44749, 45059, 45971]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &26
        - &43 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [&44 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&45 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&46 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &47 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &48 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793701.787173, length: 0.2810182571411133}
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
          clock: {start: 1798793702.1348546, length: 0.27068352699279785}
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
            clock: {start: 1798793703.0429766, length: 0.3730587959289551}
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
            clock: {start: 1798793703.506066, length: 0.2460465431213379}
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
            clock: {start: 1798793703.8313446, length: 0.331897497177124}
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
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - &69 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *31
          - &38 [*32, 2]
          - &39 [*33, 3]
          - [*34, 1]
          - *35
          - *36
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798793704.279147, length: 0.2539987564086914}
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
            clock: {start: 1798793704.5950477, length: 1.4447667598724365}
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
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &60 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &61 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - [*37, 1]
          - *38
          - *39
          - [*34, 0]
          - *35
          - *36
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798793706.1426682, length: 0.23575448989868164}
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
          - *40
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *43
          - [*44, 2]
          - [*45, 3]
          - [*46, 1]
          - *47
          - *48
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798793706.4622471, length: 0.25252604484558105}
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
            - &67 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &51 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &52
            - *31
            - &70 [&54 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&55 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&57 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793702.576982, length: 0.3657240867614746}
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
              clock: {start: 1798793706.7756422, length: 0.3113057613372803}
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
      - {Window: [[cache, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *31
            - *53
            - [*54, 3]
            - [*55, 4]
            - [*56, 5]
            - [*57, 2]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793707.1419346, length: 0.1791825294494629}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *58
            - *59
            - *60
            - *61
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *43
            - [&63 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&64 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&65 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&66 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793707.3759558, length: 0.18711638450622559}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *43
            - *62
            - [*63, 3]
            - [*64, 4]
            - [*65, 5]
            - [*66, 2]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793707.6186223, length: 0.21434473991394043}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *9], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - *67
            - *68
            - *69
            - *30
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - *70
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793707.9324627, length: 0.2772037982940674}
              changes: [{table: *5, row: ["33", "1"], count: 1}, {table: *5, row: ["34", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'seats'], "4"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [[*11, &71 [{file: rows.py, line: 274, function: expiring_stock, is_package: false}]], [*12, *71]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
