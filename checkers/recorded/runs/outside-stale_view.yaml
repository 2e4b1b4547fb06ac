Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: an operation changes the schema, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    is_mutable: true
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &29 {slot: A, statement: &9 {Sql: [[INSERT INTO events VALUES ('1'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM events, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Sql: [[CREATE OR REPLACE VIEW totals AS SELECT 1 AS total, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Sql: [[INSERT INTO events VALUES ('2'), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &11 {Sql: [[CREATE OR REPLACE VIEW totals AS SELECT 2 AS total, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &32 [{id: &15 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&33 {id: &16 {actor: A, label: 3183012582, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 2353399483, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: B, label: 3277973745, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &13 {actor: B, label: 3183012582, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 2353399483, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &18 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745233.3238406, length: 6.192089080810547}
          changes: &19
          - &34 {table: &4 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: ["1"], count: 1}
          - &35 {table: *4, row: ["2"], count: 1}
          - &36 {table: &5 {name: schema, columns: [{name: object, is_key: true, data_type: "", is_generated: false}, {name: definition, is_key: false, data_type: "", is_generated: false}], quoted: "", is_view: false}, row: [view totals, " SELECT 0 AS total;"], count: -1}
          - {table: *5, row: [view totals, " SELECT 2 AS total;"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [16029, 25269, 25375, 28721, 32869, 33311, 36141, 36191, 36639, 37561, 37649, 38633, 39555, 40935, 41319, 42845, 43557, 43933, 44503, 44505, 44507, 46305]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &48 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *11, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &28
        - &50 [&52 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&51 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *18
        logs: {}
        state:
          clock: {start: 1798745240.3118918, length: 4.108197450637817}
          changes: *19
          calls: []
          violation: null
          keys: []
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
        exchanges: []
        endings: *18
        logs: {}
        state:
          clock: {start: 1798745227.7837856, length: 4.688077688217163}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745249.8779395, length: 4.748557090759277}
            changes: *19
            calls: []
            violation: null
            keys: []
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
          exchanges: []
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745254.953568, length: 4.0585339069366455}
            changes: *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &38
            - *29
            - &42 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: &39 [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &40
            - *32
            - [*33, 2]
            - &44 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&45 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&46 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&47 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745245.3948703, length: 3.5334413051605225}
              changes: &41
              - *34
              - *35
              - *36
              - {table: *5, row: [view totals, " SELECT 1 AS total;"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745259.775228, length: 4.212002515792847}
              changes: *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *16, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *42
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *32
            - *44
            - [*45, 3]
            - [*46, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*47, 5]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745268.9240434, length: 4.02446174621582}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *48
            - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *43
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *50
            - [*51, 2]
            - [&53 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&54 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745273.5292637, length: 3.0511419773101807}
              changes: *41
              calls: []
              violation: null
              keys: []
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
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *42
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *11, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - [*52, 1]
            - [*53, 0]
            - [*54, 3]
            - [*55, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*56, 5]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745277.361251, length: 4.670804977416992}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: CREATE OR REPLACE VIEW totals AS SELECT 1 AS total, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
