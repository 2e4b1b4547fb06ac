Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [accounts, counters, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &22
        - &12 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES (1, false)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES (2, false)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &24
        - &27 [&38 {id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&39 {id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &25 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  taken\nCONTEXT:  PL/pgSQL function one_seat() line 3 at RAISE\n"}}
        logs: {}
        state:
          clock: {start: 1798581044.6178968, length: 0.3145270347595215}
          changes: &16 [&43 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &66
        - &17 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &67 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &68
        - &53 [&32 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &54 [&33 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&34 {id: &20 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &36 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &28 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798581044.9401689, length: 0.2437443733215332}
          changes: &21 [&44 {table: *11, row: ["2", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &58
        - *12
        - *13
        - *14
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &60 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &61 {A: *10}
        logs: {}
        state:
          clock: {start: 1798581045.193777, length: 0.2477588653564453}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &62
        - *17
        - *18
        - *19
        events: &63 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &64 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &65 {B: *10}
        logs: {}
        state:
          clock: {start: 1798581045.4536793, length: 0.18328642845153809}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798581045.6527655, length: 0.4410841464996338}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8]}
            fault: null
            steps:
            - *12
            - &31 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - &29 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *27
            - [&40 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&41 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&42 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *28
            logs: {}
            state:
              clock: {start: 1798581046.1238554, length: 0.2858912944793701}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581046.737874, length: 0.3893153667449951}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581047.1433904, length: 0.3254659175872803}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581047.4805303, length: 1.5577178001403809}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581049.0586898, length: 0.3921205997467041}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *12
          - *26
          - *29
          - *30
          - *31
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Ended: A}]
          trace:
          - [*32, 1]
          - [*33, 2]
          - [*34, 3]
          - [*35, 0]
          - *36
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798581049.4641297, length: 0.2750558853149414}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*15]}
            fault: null
            steps: &46
            - *17
            - *37
            - &51 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *19
            events: &47 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &48
            - [*38, 1]
            - [*39, 2]
            - [*40, 0]
            - [*41, 4]
            - [*42, 5]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: &49 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798581046.425743, length: 0.2955613136291504}
              changes: &50 [*43, *44]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: []
            endings: *49
            logs: {}
            state:
              clock: {start: 1798581049.75068, length: 0.28464198112487793}
              changes: *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6]}
            fault: null
            steps:
            - *17
            - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *51
            - *52
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *53
            - [&55 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&56 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&57 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798581050.0575294, length: 0.48819851875305176}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*20]}
            fault: null
            steps:
            - *17
            - *18
            - *19
            - *37
            - *51
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *53
            - *54
            - [*55, 3]
            - [*56, 4]
            - [*57, 5]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *49
            logs: {}
            state:
              clock: {start: 1798581050.552405, length: 0.30480074882507324}
              changes: *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *58
          events: *59
          trace: *60
          reached: 0
          exchanges: []
          endings: *61
          logs: {}
          state:
            clock: {start: 1798581051.4957998, length: 0.24365782737731934}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581051.7553468, length: 0.453798770904541}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *62
          events: *63
          trace: *64
          reached: 0
          exchanges: []
          endings: *65
          logs: {}
          state:
            clock: {start: 1798581052.2191916, length: 0.26297473907470703}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *66
          events: *67
          trace: *68
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798581052.5268588, length: 0.5112829208374023}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
