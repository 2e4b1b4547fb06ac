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
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &30 {slot: A, statement: &1 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [n], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &18 [&33 [&28 {id: &9 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &19 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "ticket 1\n", stderr: ""}, B: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "ticket 2\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798746318.5566216, length: 4.02414345741272}
          changes: &13 [{table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [15256, 15714, 26191, 26976, 34589, 36163, 36259, 36277, 36457, 36643, 37513, 37817, 39269, 39463, 39867, 42629, 44063, 44303, 44361, 44491, 44731, 45611]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &23 [&39 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &24 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798746322.642812, length: 4.072551012039185}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798746313.1964674, length: 5.310322999954224}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798746333.6429667, length: 5.3450517654418945}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798746339.0842538, length: 4.321135997772217}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: &40
            - *25
            - *26
            - *27
            - &38 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [&41 [*28, 1], &42 [&34 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], &35 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&36 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &37 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798746329.23218, length: 4.321876764297485}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps:
            - *30
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *32
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*33, [*34, 2], *35, [*36, 1]]
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798746343.4474301, length: 3.875548839569092}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *38
            - *26
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*39, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798746347.4227097, length: 3.5819876194000244}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10, *8], swaps_workers: false}
            fault: null
            steps: *40
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*41, *42, [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798746351.1068642, length: 3.442155122756958}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - reply
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*9, [&43 {file: kinds.py, line: 41, function: one, is_package: false}, &45 {file: kinds.py, line: 46, function: count, is_package: false}, {file: kinds.py, line: 101, function: same_number, is_package: false}, &44 {file: kinds.py, line: 252, function: null, is_package: false}]]
          - [*10, [*43, &46 {file: kinds.py, line: 102, function: same_number, is_package: false}, *44]]
          naming_table: [[3825555528, *45], [1487150052, *46]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
