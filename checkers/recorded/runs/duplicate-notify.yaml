Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &22 {slot: A, statement: &1 {Sql: [[SELECT is_paid FROM orders WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [is_paid], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &5 {Sql: [[UPDATE orders SET is_paid = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &7 {Rows: {columns: [is_paid], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &16 [&23 [&32 {id: &9 {actor: A, label: 3036834727, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&33 {id: &21 {actor: A, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: A, label: 3091764535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &8 {actor: B, label: 3036834727, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &10 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1799460946.9563212, length: 1.5871598720550537}
          changes: &11
          - table: &3
              name: orders
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_paid, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["1", f, "30"]
            count: -1
          - table: *3
            row: ["1", t, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [15123, 16602, 25550, 27041, 35963, 35989, 36293, 36435, 36929, 39677, 40851, 41107, 42037, 42629, 42867, 43073, 44115, 44781, 45595, 45755, 46263, 46541]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &20 [[&37 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&40 {id: &24 {actor: B, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 3091764535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1799460948.5528142, length: 1.5017979145050049}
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
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1799460945.0919085, length: 1.7964086532592773}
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
            clock: {start: 1799460953.291292, length: 1.853055477142334}
            changes: *11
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
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460955.3128378, length: 1.9544239044189453}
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
            plan: &27 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps: &28
            - *22
            - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &31 {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &29 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &30
            - *23
            - &46 [&34 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&35 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460950.4952056, length: 2.6854989528656006}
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
          - plan: *27
            fault: null
            steps: *28
            events: *29
            trace: *30
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460957.3639452, length: 3.342414140701294}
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
      - {Window: [[duplicate, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - {slot: A, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [[*32, 1], [*33, 2], [*34, 0], [*35, 3]]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460960.7792194, length: 0.6406495571136475}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *36
            - &38 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: A, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &39 [*37, 1]
            - &41 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&42 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460961.4345694, length: 1.566695213317871}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *38
            - {slot: B, statement: {Sql: [['NOTIFY paid, ''1''', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*39, [*40, 2], *41, [*42, 3]]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460963.0602803, length: 1.820753574371338}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21, *24], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *36
            - *31
            - *43
            - *44
            - *45
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *23
            - *46
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460964.9857519, length: 2.8571040630340576}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[duplicate, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
