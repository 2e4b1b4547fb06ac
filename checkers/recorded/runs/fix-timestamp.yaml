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
        - &24 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &4 {Sql: [['UPDATE items SET stock = stock - 1, updated_at = now() WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &16 [&19 [{id: &8 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&20 {id: &38 {actor: A, label: 678607560, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&21 {id: &7 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &17 [&23 {slot: A, request: POST /timestamp, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &22 {slot: B, request: POST /timestamp, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793214.8669488, length: 0.4174177646636963}
          changes:
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", "2027-01-01 08:46:55.012812"]
            count: 1
          - &11
            table: *2
            row: ["1", "1", null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12290, 14287, 21354, 27334, 33883, 34499, 34975, 35925, 37411, 38195, 39549, 39939, 40229, 40329, 40521, 42791, 43757, 43815, 43871, 45751, 45849, 46615]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&33 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&34 {id: &39 {actor: B, label: 678607560, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&35 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &36 [&40 {slot: B, request: POST /timestamp, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: A, request: POST /timestamp, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &37 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798793215.3554533, length: 0.4808688163757324}
          changes:
          - table: *2
            row: ["1", "0", "2027-01-01 08:46:55.480472"]
            count: 1
          - *11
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
          clock: {start: 1798793215.9443932, length: 0.6760241985321045}
          changes:
          - table: *2
            row: ["1", "0", "2027-01-01 08:46:56.278116"]
            count: 1
          - *11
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
            clock: {start: 1798793217.3297052, length: 0.401064395904541}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:46:57.477682"]
              count: 1
            - *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &27 [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &28 [*19, [*20, 2], [*21, 1]]
          reached: 0
          exchanges: [*22, *23]
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793217.91567, length: 0.3852193355560303}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:46:58.164114"]
              count: 1
            - *11
            calls: []
            violation: null
            keys: []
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
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793218.476609, length: 1.6753430366516113}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:46:58.73656"]
              count: 1
            - *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *24
          - *25
          - *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793220.2675502, length: 0.3659543991088867}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:47:00.550015"]
              count: 1
            - *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - *30
          - *31
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*33, [*34, 2], [*35, 1]]
          reached: 0
          exchanges: *36
          endings: *37
          logs: {}
          state:
            clock: {start: 1798793220.7231576, length: 0.3694944381713867}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:47:00.996249"]
              count: 1
            - *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*38], swaps_workers: false}
            fault: null
            steps: &42
            - *24
            - *26
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &44 [*19, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &45 [*23, *40]
            endings: &46 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798793216.7531376, length: 0.4561171531677246}
              changes:
              - table: *2
                row: ["1", "-1", "2027-01-01 08:46:57.185407"]
                count: 1
              - *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798793221.2343194, length: 0.36555981636047363}
              changes:
              - table: *2
                row: ["1", "-1", "2027-01-01 08:47:01.576608"]
                count: 1
              - *11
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
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *32
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*33, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*40, *23]
            endings: *46
            logs: {}
            state:
              clock: {start: 1798793221.7607486, length: 0.3101627826690674}
              changes:
              - table: *2
                row: ["1", "-1", "2027-01-01 08:47:02.040889"]
                count: 1
              - *11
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
      - window_end: UPDATE items SET stock = stock - 1, updated_at = now() WHERE id = 1
        sources:
          was_tried: true
          traces: [[*8, [&47 {file: rows.py, line: 38, function: sql, is_package: false}, &49 {file: rows.py, line: 81, function: stock, is_package: false}, &48 {file: rows.py, line: 114, function: timestamp, is_package: false}]], [*38, [*47, *48]]]
          naming_table: [[3463327077, *49]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
