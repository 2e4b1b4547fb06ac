Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &44 {slot: A, statement: &6 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &22 {Sql: [[SELECT value FROM meta WHERE name = 'price', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: [value], first: ["100"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &24 {Redis: {name: SET, text: SET price 100, arguments: [!bytes 'price', !bytes "100"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: &3 {Sql: [[UPDATE meta SET value = 200 WHERE name = 'price', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &5 {Redis: {name: SET, text: SET price 200, arguments: [!bytes 'price', !bytes "200"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &46 [&26 {id: &9 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&27 {id: &43 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&28 {id: &37 {actor: A, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&29 {id: &7 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &30 [{id: &8 {actor: B, label: 234251647, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &10 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798744502.821078, length: 7.774854898452759}
          changes: &11 [{table: &2 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [price, "100"], count: -1}, {table: *2, row: [price, "200"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: &12 [15800, 19331, 26764, 28084, 34171, 35363, 35581, 36453, 37665, 38043, 39953, 41231, 41683, 41855, 41867, 42045, 42181, 43335, 43819, 44823, 46049, 46119]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &21 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &20 [&34 [&53 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&35 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&36 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1798744510.6444404, length: 8.0845205783844}
          changes: *11
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          persistent_keys: [[0, !bytes 'price']]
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
          clock: {start: 1798744494.723624, length: 8.030447483062744}
          changes: *11
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "200"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744527.2409453, length: 8.398748636245728}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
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
            clock: {start: 1798744535.7153103, length: 7.652368068695068}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744543.4514036, length: 8.33263087272644}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: &31
          - *21
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *22, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *23, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          events: &32 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Ended: B}]
          trace: &33
          - &38 [*26, 1]
          - &39 [*27, 2]
          - [*28, 3]
          - [*29, 0]
          - *30
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744551.8362079, length: 3.8551764488220215}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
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
            clock: {start: 1798744555.7234907, length: 8.346191167831421}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744564.1392632, length: 5.471935272216797}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *21
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &50 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*34, [*35, 2], [*36, 1]]
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1798744569.6835783, length: 5.008481979370117}
            changes: *11
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "200"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*37], swaps_workers: false}
            fault: null
            steps: *31
            events: &41 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &42
            - *38
            - *39
            - [&47 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&48 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&49 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798744521.6113422, length: 5.57442045211792}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *31
            events: *41
            trace: *42
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798744574.7595515, length: 5.51731538772583}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *43, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &51 {Rows: {columns: [value], first: ["200"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *25
            - &52 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *46
            - [*47, 2]
            - [*48, 3]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*49, 4]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798744586.729044, length: 6.167521715164185}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "200"]]
              persistent_keys: [[0, !bytes 'price']]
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
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - {slot: A, statement: *22, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *51, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - [*53, 1]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1798744592.9561474, length: 6.978485345840454}
              changes: *11
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "200"]]
              persistent_keys: [[0, !bytes 'price']]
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
          traces: [[*43, [{file: kinds.py, line: 41, function: one, is_package: false}, &54 {file: kinds.py, line: 117, function: stale_cache, is_package: false}, &55 {file: kinds.py, line: 252, function: null, is_package: false}]], [*37, [*54, *55]]]
          naming_table: [[1203889119, *54]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
