Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &31 {slot: A, statement: &1 {Redis: {name: GET, text: 'GET session:ann', arguments: [!bytes 'session:ann'], keys: [[GET, !bytes 'session:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Value: "{\"id\": 7, \"count\": \u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &6 {Redis: {name: SET, text: "SET session:ann {\"id\": 7, \"count\": \u2026 EX 600", arguments: [!bytes 'session:ann', !bytes "{\"id\": 7, \"count\": 1}", [69, 88], !bytes "600"], keys: [[SET, !bytes 'session:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[INSERT INTO orders (buyer) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Redis: {name: SET, text: "SET session:ann {\"id\": 7, \"count\": \u2026 EX 600", arguments: [!bytes 'session:ann', !bytes "{\"id\": 7, \"count\": 2}", [69, 88], !bytes "600"], keys: [[SET, !bytes 'session:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &7 {Sql: [[INSERT INTO orders (buyer) VALUES (2), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &34 [{id: &13 {actor: A, label: 1025404231, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [&43 {id: &14 {actor: A, label: 3233124899, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&36 {id: &15 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &10 {actor: B, label: 1025404231, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &38 [{id: &11 {actor: B, label: 3233124899, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &12 {actor: B, label: 466020161, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: 'POST /expiring_json/session:ann', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}, &16 {slot: B, request: 'POST /expiring_json/session:ann', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: ordered, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799142237.552166, length: 0.6640939712524414}
          changes: [{table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}, {table: *5, row: ["4", "2"], count: 1}]
          calls: []
          violation: null
          keys: &19 [[[0, !bytes 'session:ann'], "{\"id\": 7, \"count\": 2}"]]
          expired_keys: []
          ports: &20 [17046, 19005, 21416, 29039, 32773, 34221, 35099, 35213, 35289, 35705, 35825, 36167, 36315, 37323, 41399, 41421, 41937, 42291, 42427, 43141, 45469, 46523]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - &48 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [&49 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&50 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&51 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &52 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &53 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &30 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1799142238.2997684, length: 0.709240198135376}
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
          clock: {start: 1799142239.081048, length: 0.7182791233062744}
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
            clock: {start: 1799142240.9584572, length: 0.9665260314941406}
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
            clock: {start: 1799142242.1572957, length: 0.7834920883178711}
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
            clock: {start: 1799142243.1453934, length: 0.6524300575256348}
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
          steps:
          - *31
          - *32
          - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &41 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &42 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *34
          - *35
          - &44 [*36, 3]
          - [*37, 2]
          - *38
          - *39
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142243.8983903, length: 0.5645105838775635}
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
            clock: {start: 1799142244.5913537, length: 1.5875520706176758}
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
          steps:
          - *31
          - *40
          - *32
          - *41
          - *42
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *34
          - [*43, 2]
          - *44
          - [*37, 1]
          - *38
          - *39
          reached: 0
          exchanges: *25
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142246.3423896, length: 0.880274772644043}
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
          - *45
          - &63 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *47
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *48
          - [*49, 2]
          - [*50, 3]
          - [*51, 1]
          - *52
          - *53
          reached: 0
          exchanges: *30
          endings: *18
          logs: {}
          state:
            clock: {start: 1799142247.3681066, length: 0.9250288009643555}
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
            plan: &54 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &55
            - *31
            - *32
            - *40
            - &69 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &56 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &57
            - *34
            - &70 [&59 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&60 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&61 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&62 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142240.215061, length: 0.6551458835601807}
              changes: [{table: *5, row: ["10", "1"], count: 1}, {table: *5, row: ["9", "2"], count: 1}]
              calls: []
              violation: null
              keys: &58 [[[0, !bytes 'session:ann'], "{\"id\": 7, \"count\": 1}"]]
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *54
            fault: null
            steps: *55
            events: *56
            trace: *57
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142248.468181, length: 0.871185302734375}
              changes: [{table: *5, row: ["25", "2"], count: 1}, {table: *5, row: ["26", "1"], count: 1}]
              calls: []
              violation: null
              keys: *58
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *34
            - *35
            - [*59, 3]
            - [*60, 4]
            - [*61, 5]
            - [*62, 2]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142249.5104003, length: 0.9844536781311035}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *45
            - *46
            - *63
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *48
            - [&65 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&66 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&67 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&68 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142250.7506912, length: 0.8918845653533936}
              changes: [{table: *5, row: ["29", "1"], count: 1}, {table: *5, row: ["30", "2"], count: 1}]
              calls: []
              violation: null
              keys: *58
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
            - *48
            - *64
            - [*65, 3]
            - [*66, 4]
            - [*67, 5]
            - [*68, 2]
            reached: 1
            exchanges: *30
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142251.859929, length: 0.9686925411224365}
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *11], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - *40
            - *69
            - *41
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - *70
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1799142253.131833, length: 1.2189419269561768}
              changes: [{table: *5, row: ["33", "1"], count: 1}, {table: *5, row: ["34", "2"], count: 1}]
              calls: []
              violation: null
              keys: *58
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [[*13, [{file: server.py, line: 67, function: expiring_json, is_package: false}]], [*14, [{file: server.py, line: 68, function: expiring_json, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
