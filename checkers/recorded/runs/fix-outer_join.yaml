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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &20 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items LEFT JOIN orders ON n = items.id WHERE items.id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &4 {Sql: [[UPDATE items SET stock = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &16 [&22 [{id: &8 {actor: A, label: 2414526108, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &19 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 2414526108, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &17 [&24 {slot: A, request: POST /outer_join, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: B, request: POST /outer_join, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798794498.060894, length: 0.2798950672149658}
          changes: &11
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - table: *2
            row: ["1", "1", null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [23551, 24033, 24820, 25965, 32811, 34693, 35095, 36059, 36585, 36811, 37157, 40583, 41233, 41467, 41853, 42473, 43693, 43773, 44353, 45749, 45835, 46849]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&34 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &23 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&25 {slot: B, request: POST /outer_join, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: A, request: POST /outer_join, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798794498.379726, length: 0.1570734977722168}
          changes: *11
          calls: []
          violation: null
          keys: []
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
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1798794498.5623481, length: 0.20537447929382324}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798794499.7358809, length: 0.49531030654907227}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &26 {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps: &27
            - *20
            - *21
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &28 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &29 [*22, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &30 [*24, *25]
            endings: &31 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798794498.8191578, length: 0.23070216178894043}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *26
            fault: null
            steps: *27
            events: *28
            trace: *29
            reached: 1
            exchanges: *30
            endings: *31
            logs: {}
            state:
              clock: {start: 1798794500.2904098, length: 0.36557793617248535}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *26
            fault: null
            steps: *27
            events: *28
            trace: *29
            reached: 1
            exchanges: *30
            endings: *31
            logs: {}
            state:
              clock: {start: 1798794500.7186742, length: 0.2821235656738281}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*34, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*25, *24]
            endings: *31
            logs: {}
            state:
              clock: {start: 1798794501.0775263, length: 0.21914100646972656}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE items SET stock = 0 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*8, [&35 {file: rows.py, line: 38, function: sql, is_package: false}, {file: rows.py, line: 120, function: outer_join, is_package: false}]], [*19, [*35, &36 {file: rows.py, line: 121, function: outer_join, is_package: false}]]]
          naming_table: [[3930722962, *36]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
