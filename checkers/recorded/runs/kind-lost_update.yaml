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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &37 {slot: A, statement: &1 {Sql: [[SELECT n FROM counters WHERE id = 2, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &6 {Sql: [[UPDATE counters SET n = $1 WHERE id = 2, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE counters SET n = $1 WHERE id = 2, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &21
        - &41 [&30 {id: &12 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [{id: &13 {actor: A, label: 84547509, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 84547509, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &15 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744638.5632274, length: 5.914170026779175}
          changes: &16 [&31 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["2", "0"], count: -1}, {table: *4, row: ["2", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [13017, 19513, 23398, 27611, 33767, 33985, 34069, 34263, 35219, 36293, 36563, 37067, 37995, 39571, 40987, 41427, 43089, 44083, 44267, 45247, 45373, 45577]
          delay_queues: []
          has_unread_keys: false
      - plan: &22 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &26 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &25
        - &48 [&51 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&52 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798744644.516928, length: 6.9226884841918945}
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
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798744633.422264, length: 5.079505443572998}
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
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *15
          logs: {}
          state:
            clock: {start: 1798744657.5027065, length: 5.422934293746948}
            changes: *16
            calls: []
            violation: null
            keys: []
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
          exchanges: []
          endings: *15
          logs: {}
          state:
            clock: {start: 1798744662.9700625, length: 5.098130941390991}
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
            plan: &32 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &33
            - *26
            - &46 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - *29
            events: &34 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &35
            - [*30, 1]
            - [&43 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&44 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&45 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798744653.6813962, length: 3.771899938583374}
              changes: &36 [*31, {table: *4, row: ["2", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798744668.124479, length: 3.8564703464508057}
              changes: *36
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
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - &49 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *41
            - *42
            - [*43, 3]
            - [*44, 4]
            - [*45, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798744672.04754, length: 4.330814838409424}
              changes: *36
              calls: []
              violation: null
              keys: []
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
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *46
            - *47
            - *29
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *48
            - [&53 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&54 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&55 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798744676.4475281, length: 4.58602499961853}
              changes: *36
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *49
            - *50
            - *40
            - *38
            - *39
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - [*51, 1]
            - [*52, 2]
            - [*53, 0]
            - [*54, 4]
            - [*55, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798744681.0977252, length: 3.6783716678619385}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*12, [{file: kinds.py, line: 41, function: one, is_package: false}, &57 {file: kinds.py, line: 226, function: stale_row, is_package: false}, &56 {file: kinds.py, line: 252, function: null, is_package: false}]], [*13, [&58 {file: kinds.py, line: 227, function: stale_row, is_package: false}, *56]]]
          naming_table: [[1487150052, *57], [84547509, *58]]
        fix: {Tried: [{ForUpdate: 1487150052}, {Verified: {schedules: 4, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
