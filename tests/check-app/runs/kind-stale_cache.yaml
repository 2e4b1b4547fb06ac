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
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &20
        - &13 {slot: A, statement: &6 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &26 {Sql: [[SELECT value FROM meta WHERE name = 'price', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &27 {Rows: {columns: [value], first: ["100"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &28 {Redis: {name: SET, text: SET price 100, arguments: [!bytes 'price', !bytes "100"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: &3 {Sql: [[UPDATE meta SET value = 200 WHERE name = 'price', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &5 {Redis: {name: SET, text: SET price 200, arguments: [!bytes 'price', !bytes "200"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &22
        - &45 [&30 {id: &9 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&31 {id: &16 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&32 {id: &17 {actor: A, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&33 {id: &7 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &34 [{id: &8 {actor: B, label: 234251647, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &10 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798582472.0787284, length: 3.942011594772339}
          changes: &11 [{table: &2 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [price, "100"], count: -1}, {table: *2, row: [price, "200"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          expired_keys: []
          ports: &12 [12597, 17158, 18660, 26597, 33393, 34311, 34713, 34927, 35783, 35829, 35893, 37051, 37689, 37799, 39569, 41831, 42555, 43189, 44317, 44437, 45123, 46277]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &23
        - &18 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &25 [&50 [&35 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&36 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&37 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798582476.0416389, length: 4.214596748352051}
          changes: *11
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *13
        - *14
        - *15
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *1}
        logs: {}
        state:
          clock: {start: 1798582480.2866366, length: 2.905116319656372}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *18
        - *19
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *1}
        logs: {}
        state:
          clock: {start: 1798582483.2154028, length: 2.4107718467712402}
          changes: *11
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798582485.6542556, length: 4.849216938018799}
          changes: *11
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582500.4676538, length: 19.36637043952942}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582519.8621063, length: 16.86928105354309}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582536.9455013, length: 9.524365186691284}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582546.4861696, length: 4.0492541790008545}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582550.6457727, length: 5.116923570632935}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &38
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *26, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *27, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Ended: B}]
          trace:
          - &39 [*30, 1]
          - &40 [*31, 2]
          - [*32, 3]
          - [*33, 0]
          - *34
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582555.7758663, length: 2.5114262104034424}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*35, 1], [*36, 2], [*37, 0]]
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798582558.3039644, length: 3.2665367126464844}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*17]}
            fault: null
            steps: *38
            events: &42 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &43
            - *39
            - *40
            - [&46 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&47 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&48 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798582494.0791457, length: 6.317370891571045}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps: *38
            events: *42
            trace: *43
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798582561.608459, length: 5.510537385940552}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16]}
            fault: null
            steps:
            - *13
            - {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &49 {Rows: {columns: [value], first: ["200"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *29
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *45
            - [*46, 2]
            - [*47, 3]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*48, 4]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798582567.150801, length: 7.614617824554443}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "200"]]
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8]}
            fault: null
            steps:
            - *18
            - *19
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *26, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *49, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *50
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798582574.8066652, length: 4.4563212394714355}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "200"]]
              expired_keys: []
              ports: *12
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
          traces: [[{actor: A, label: 234251647, occurrence: 0}, [&51 {file: kinds.py, line: 117, function: stale_cache, is_package: false}, &52 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 1203889119, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, *51, *52]]]
          naming_table: [[1203889119, *51]]
        fix: Untried
  unchecked: []
  aborted: null
