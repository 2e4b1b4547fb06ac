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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &18 {slot: A, statement: &3 {Sql: [[INSERT INTO bookings VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [[INSERT INTO bookings VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: new row for relation "bookings" violates check constraint "bookings_check", conflict: Constraint}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &15 [&21 [&28 {id: &7 {actor: A, label: 3542792126, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 3542792126, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 3572961303, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &16 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  new row for relation \"bookings\" violates check constraint \"bookings_check\"\nDETAIL:  Failing row contains (2).\n"}}
        logs: {}
        state:
          clock: {start: 1798745109.1049862, length: 0.8176405429840088}
          changes: &17 [&22 {table: &10 {name: bookings, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [18273, 18458, 20242, 28547, 33189, 34101, 34865, 35011, 35247, 35625, 35693, 36371, 38373, 38791, 38835, 39173, 40027, 40559, 41777, 42715, 42785, 44545]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &40
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &42 [&38 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &43 {A: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  new row for relation \"bookings\" violates check constraint \"bookings_check\"\nDETAIL:  Failing row contains (1).\n"}, B: *9}
        logs: {}
        state:
          clock: {start: 1798745109.9538743, length: 0.8947279453277588}
          changes: &44 [&23 {table: *10, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745108.2372403, length: 0.8272690773010254}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745111.8490245, length: 0.8557243347167969}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &24 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &34
            - *18
            - *19
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &36 [*21, [&29 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], &30 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&31 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &32 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798745110.876609, length: 0.5075180530548096}
              changes: &33 [*22, *23]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *24
            fault: null
            steps:
            - *25
            - &37 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - *27
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*28, 1], [*29, 0], *30, [*31, 2]]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745112.7303557, length: 0.7260761260986328}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *24
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745113.478723, length: 0.497173547744751}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *27
            - *37
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*38, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745114.0098858, length: 0.5506248474121094}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *39
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: []
          endings: *43
          logs: {}
          state:
            clock: {start: 1798745117.5359013, length: 0.9626166820526123}
            changes: *44
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
