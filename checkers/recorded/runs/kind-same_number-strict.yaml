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
        - {slot: A, statement: &1 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [n], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &18 [[&28 {id: &9 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &19 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "ticket 1\n", stderr: ""}, B: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "ticket 2\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798744497.8810697, length: 5.96077036857605}
          changes: &13 [{table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [13719, 15906, 21536, 26418, 32799, 33051, 33623, 34435, 34585, 34813, 36153, 36173, 37055, 37385, 37455, 37687, 37859, 38895, 40045, 40203, 42297, 44951]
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
        trace: &23 [&35 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &24 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798744503.8591032, length: 5.929071664810181}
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
          clock: {start: 1798744492.4966784, length: 5.319715261459351}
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
            clock: {start: 1798744516.6453304, length: 6.146884918212891}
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
            clock: {start: 1798744522.85727, length: 6.05942702293396}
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
            steps: &30
            - *25
            - *26
            - *27
            - &34 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &31 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &32 [&36 [*28, 1], &37 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &33 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798744513.0074975, length: 3.6045053005218506}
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
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744528.9714706, length: 3.508775234222412}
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
            - *34
            - *26
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*35, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744532.5264988, length: 3.5960586071014404}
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
            steps: *30
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*36, *37, [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744536.1996217, length: 3.5547425746917725}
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
      - window_end: SELECT n FROM counters WHERE id = 1
        sources:
          was_tried: true
          traces:
          - [*9, [&38 {file: kinds.py, line: 41, function: one, is_package: false}, &40 {file: kinds.py, line: 46, function: count, is_package: false}, {file: kinds.py, line: 101, function: same_number, is_package: false}, &39 {file: kinds.py, line: 252, function: null, is_package: false}]]
          - [*10, [*38, &41 {file: kinds.py, line: 102, function: same_number, is_package: false}, *39]]
          naming_table: [[3825555528, *40], [1487150052, *41]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
