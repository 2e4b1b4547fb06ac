Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &31 {slot: A, statement: &1 {Redis: {name: GET, text: GET event, arguments: [!bytes 'event'], keys: [[GET, !bytes 'event']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Value: "{\"id\": 7, \"count\": \u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &6 {Redis: {name: SET, text: "SET event {\"id\": 7, \"count\": \u2026 EX 600", arguments: [!bytes 'event', !bytes "{\"id\": 7, \"count\": 1}", [69, 88], !bytes "600"], keys: [[SET, !bytes 'event']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[INSERT INTO orders (buyer) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Redis: {name: SET, text: "SET event {\"id\": 7, \"count\": \u2026 EX 600", arguments: [!bytes 'event', !bytes "{\"id\": 7, \"count\": 2}", [69, 88], !bytes "600"], keys: [[SET, !bytes 'event']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &7 {Sql: [[INSERT INTO orders (buyer) VALUES (2), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &34 [{id: &13 {actor: A, label: 2256870046, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [&35 {id: &14 {actor: A, label: 2349174714, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&36 {id: &15 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &10 {actor: B, label: 2256870046, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &38 [{id: &11 {actor: B, label: 2349174714, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &12 {actor: B, label: 466020161, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: POST /expiring_json/event, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}, &16 {slot: B, request: POST /expiring_json/event, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: ordered, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799142237.3523393, length: 0.5812427997589111}
          changes: [{table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}, {table: *5, row: ["4", "2"], count: 1}]
          calls: []
          violation: null
          keys: &19 [[[0, !bytes 'event'], "{\"id\": 7, \"count\": 2}"]]
          expired_keys: []
          ports: &20 [14549, 19634, 24294, 29925, 33899, 34641, 34895, 35305, 36067, 36335, 36493, 36577, 37119, 39535, 40513, 40825, 41321, 41437, 43339, 45167, 46501, 46511]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &43 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - &46 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&48 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&49 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &50 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &51 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &30 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1799142238.0153015, length: 0.7921874523162842}
          changes: [{table: *5, row: ["5", "2"], count: 1}, {table: *5, row: ["6", "1"], count: 1}]
          calls: []
          violation: null
          keys: *19
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *18
        logs: {}
        state:
          clock: {start: 1799142238.9945776, length: 0.6381950378417969}
          changes: [{table: *5, row: ["7", "1"], count: 1}, {table: *5, row: ["8", "2"], count: 1}]
          calls: []
          violation: null
          keys: *19
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142240.3725226, length: 0.5836317539215088}
            changes: [{table: *5, row: ["11", "2"], count: 1}, {table: *5, row: ["12", "1"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142241.1639175, length: 0.9031257629394531}
            changes: [{table: *5, row: ["13", "1"], count: 1}, {table: *5, row: ["14", "2"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142242.1984031, length: 0.8922898769378662}
            changes: [{table: *5, row: ["15", "2"], count: 1}, {table: *5, row: ["16", "1"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: &40
          - *31
          - &52 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          events: &41 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &42
          - *34
          - [*35, 2]
          - [*36, 3]
          - [*37, 1]
          - *38
          - *39
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142243.3648531, length: 0.7754244804382324}
            changes: [{table: *5, row: ["17", "1"], count: 1}, {table: *5, row: ["18", "2"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142244.2872646, length: 1.7931432723999023}
            changes: [{table: *5, row: ["19", "1"], count: 1}, {table: *5, row: ["20", "2"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142246.338457, length: 0.8758411407470703}
            changes: [{table: *5, row: ["21", "1"], count: 1}, {table: *5, row: ["22", "2"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *43
          - *44
          - &63 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *46
          - *47
          - [*48, 3]
          - [*49, 2]
          - *50
          - *51
          reached: 0
          exchanges: *30
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142247.4472835, length: 0.6594455242156982}
            changes: [{table: *5, row: ["23", "2"], count: 1}, {table: *5, row: ["24", "1"], count: 1}]
            calls: []
            violation: null
            keys: *19
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &53 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &54
            - *31
            - *32
            - *52
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &55 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &56
            - *34
            - [&59 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&60 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&61 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&62 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142239.9524815, length: 0.3610544204711914}
              changes: [{table: *5, row: ["10", "1"], count: 1}, {table: *5, row: ["9", "2"], count: 1}]
              calls: []
              violation: null
              keys: &57 [[[0, !bytes 'event'], "{\"id\": 7, \"count\": 1}"]]
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *53
            fault: null
            steps: *54
            events: *55
            trace: *56
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142248.3803911, length: 0.8669021129608154}
              changes: [{table: *5, row: ["25", "2"], count: 1}, {table: *5, row: ["26", "1"], count: 1}]
              calls: []
              violation: null
              keys: *57
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *34
            - *58
            - [*59, 3]
            - [*60, 4]
            - [*61, 5]
            - [*62, 2]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142249.4723969, length: 0.842484712600708}
              changes: [{table: *5, row: ["27", "2"], count: 1}, {table: *5, row: ["28", "1"], count: 1}]
              calls: []
              violation: null
              keys: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *44
            - *63
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *46
            - [&64 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&65 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&66 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&67 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142250.4776483, length: 0.6428666114807129}
              changes: [{table: *5, row: ["29", "1"], count: 1}, {table: *5, row: ["30", "2"], count: 1}]
              calls: []
              violation: null
              keys: *57
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *27
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *46
            - *47
            - [*64, 3]
            - [*65, 4]
            - [*66, 5]
            - [*67, 2]
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142251.347635, length: 0.6071653366088867}
              changes: [{table: *5, row: ["31", "1"], count: 1}, {table: *5, row: ["32", "2"], count: 1}]
              calls: []
              violation: null
              keys: *19
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: "redis: SET event {\"id\": 7, \"count\": \u2026 EX 600", sources: {was_tried: true, traces: [[*13, [{file: server.py, line: 67, function: expiring_json, is_package: false}]], [*14, [{file: server.py, line: 68, function: expiring_json, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
