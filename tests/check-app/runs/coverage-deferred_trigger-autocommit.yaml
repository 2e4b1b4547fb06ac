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
        - &12 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES (1, false)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES (2, false)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &24
        - &31 [&28 {id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [&41 {id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &25 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  taken\nCONTEXT:  PL/pgSQL function one_seat() line 3 at RAISE\n"}}
        logs: {}
        state:
          clock: {start: 1798581049.6557631, length: 0.5266821384429932}
          changes: &16 [&36 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &67
        - &17 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &68 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &69
        - &53 [&54 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&55 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &20 {actor: B, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &29 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798581050.195711, length: 0.597222089767456}
          changes: &21 [&37 {table: *11, row: ["2", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &59
        - *12
        - *13
        - *14
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &61 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &62 {A: *10}
        logs: {}
        state:
          clock: {start: 1798581050.8091595, length: 0.1956636905670166}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &63
        - *17
        - *18
        - *19
        events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &65 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &66 {B: *10}
        logs: {}
        state:
          clock: {start: 1798581051.0414321, length: 0.2215251922607422}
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
          clock: {start: 1798581051.2836525, length: 0.31509947776794434}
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
            - *17
            - *26
            - *27
            - *18
            - *19
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - &47 [*28, 1]
            - &49 [&33 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&34 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&35 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *29
            logs: {}
            state:
              clock: {start: 1798581051.629732, length: 0.311201810836792}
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
            clock: {start: 1798581052.2666597, length: 0.29015445709228516}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &38 {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *12
            - *13
            - *14
            - *30
            - &39 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *31
            - *32
            - [*33, 3]
            - &42 [*34, 4]
            - &43 [*35, 5]
            - [&44 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: &45 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798581051.9530559, length: 0.29405903816223145}
              changes: &46 [*36, *37]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *38
            fault: null
            steps:
            - *12
            - *30
            - *13
            - *14
            - *39
            - *40
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *31
            - &48 [*41, 2]
            - [*33, 1]
            - *42
            - *43
            - &50 [*44, 3]
            reached: 1
            exchanges: []
            endings: *45
            logs: {}
            state:
              clock: {start: 1798581052.5750735, length: 0.2723374366760254}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          - plan: *38
            fault: null
            steps:
            - *17
            - *26
            - &51 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *19
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *47
            - *48
            - *49
            - *42
            - *43
            - *50
            reached: 1
            exchanges: []
            endings: *45
            logs: {}
            state:
              clock: {start: 1798581052.8785596, length: 0.2920365333557129}
              changes: *46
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
            - *26
            - *51
            - *52
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *53
            - [&56 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&57 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&58 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798581053.1845398, length: 0.3193638324737549}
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
            - *12
            - *30
            - *39
            - *40
            - *13
            - *14
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*54, 1]
            - [*55, 2]
            - [*56, 0]
            - [*57, 4]
            - [*58, 5]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *45
            logs: {}
            state:
              clock: {start: 1798581053.5159814, length: 0.36213111877441406}
              changes: *46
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
          steps: *59
          events: *60
          trace: *61
          reached: 0
          exchanges: []
          endings: *62
          logs: {}
          state:
            clock: {start: 1798581054.3648112, length: 0.29436445236206055}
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
          steps: *63
          events: *64
          trace: *65
          reached: 0
          exchanges: []
          endings: *66
          logs: {}
          state:
            clock: {start: 1798581054.6749263, length: 0.272350549697876}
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
          steps: *67
          events: *68
          trace: *69
          reached: 0
          exchanges: []
          endings: *29
          logs: {}
          state:
            clock: {start: 1798581054.9758916, length: 0.5638296604156494}
            changes: *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
