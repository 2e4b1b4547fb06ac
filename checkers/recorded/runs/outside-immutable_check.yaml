Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, codes, events, items, links, senders]
    indirect: [event_count, has_room, totals]
    routines: [has_room]
    committing: []
    compound: []
    notifying: []
    triggered: [bookings]
    deferred: {}
    unique: {codes: ["1:id"], items: ["1:id"], links: ["1:id"], senders: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &43 {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [event_count], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &19 {Sql: [[INSERT INTO events VALUES ('1'), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &22 {Sql: [['INSERT INTO codes VALUES (1, 0)', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &3 {Rows: {columns: [event_count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &14 [[&23 {id: &5 {actor: A, label: 2154983466, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&40 {id: &17 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: A, label: 3424516228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &4 {actor: B, label: 2154983466, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &6 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745199.8847237, length: 3.1712419986724854}
          changes: &16 [&27 {table: &8 {name: codes, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: code, is_key: false, data_type: "", is_generated: false}], quoted: public.codes, is_view: false}, row: ["1", "0"], count: 1}, &29 {table: &9 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [13464, 15287, 25876, 28115, 33151, 33357, 33547, 36075, 36107, 37299, 39105, 41607, 41753, 41945, 42213, 43017, 43385, 43477, 44399, 44501, 44913, 46445]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &18 {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &20 {Sql: [[INSERT INTO events VALUES ('2'), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &21 {Sql: [['INSERT INTO codes VALUES (2, 0)', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[&44 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&48 {id: &24 {actor: B, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 3424516228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &51 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798745203.121108, length: 4.375080108642578}
          changes: &52 [&28 {table: *8, row: ["2", "0"], count: 1}, &30 {table: *9, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745196.8981287, length: 2.9178407192230225}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *11
          fault: null
          steps: *12
          events: *13
          trace: *14
          reached: 0
          exchanges: []
          endings: *15
          logs: {}
          state:
            clock: {start: 1798745212.5111523, length: 3.6048970222473145}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &32
            - *18
            - &37 {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: A, statement: *19, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *22, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &33 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &34
            - &39 [*23, 1]
            - &41 [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&42 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &35 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798745207.5763497, length: 4.847825765609741}
              changes: &36
              - *27
              - *28
              - *29
              - *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: []
            endings: *35
            logs: {}
            state:
              clock: {start: 1798745216.235635, length: 4.036563158035278}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: []
            endings: *35
            logs: {}
            state:
              clock: {start: 1798745220.309294, length: 5.0231781005859375}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - {slot: A, statement: *22, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*39, [*40, 2], *41, [*42, 3]]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745225.4179237, length: 2.3550381660461426}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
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
            - *43
            - &45 {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *20, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *19, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *22, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &47 [*44, 1]
            - &49 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&50 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *35
            logs: {}
            state:
              clock: {start: 1798745227.8819745, length: 3.8308186531066895}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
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
            - {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *46
            - {slot: B, statement: *21, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*47, [*48, 2], *49, [*50, 3]]
            reached: 1
            exchanges: []
            endings: *51
            logs: {}
            state:
              clock: {start: 1798745231.8253176, length: 2.7625584602355957}
              changes: *52
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: INSERT INTO events VALUES ('1'), sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
