Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [accounts, counters, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &18
        - &12 {slot: A, statement: &1 {Sql: [[SELECT stock FROM releases WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &4 {Sql: [[UPDATE releases SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &20 [&22 [&30 {id: &8 {actor: A, label: 16658961, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &14 {actor: A, label: 955975735, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 16658961, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &21 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798581033.7607758, length: 0.5055055618286133}
          changes: &11 [{table: &2 {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", "0"], count: 1}, {table: *2, row: ["1", "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: B, label: 955975735, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798581034.2799513, length: 0.8216657638549805}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *12
        - *13
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *10}
        logs: {}
        state:
          clock: {start: 1798581035.1307862, length: 0.3346691131591797}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *15
        - *16
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *10}
        logs: {}
        state:
          clock: {start: 1798581035.4940238, length: 0.4125862121582031}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: []
        endings: *21
        logs: {}
        state:
          clock: {start: 1798581035.9165947, length: 0.5639715194702148}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581037.1950703, length: 0.5730440616607666}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &23 {order: [A, B], pauses: [*14]}
            fault: null
            steps: &24
            - *12
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &28 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &29 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &25 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &26 [*22, [&31 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1], &32 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], &33 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &27 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798581036.5001342, length: 0.6763229370117188}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *23
            fault: null
            steps: *24
            events: *25
            trace: *26
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798581037.7877533, length: 0.6024742126464844}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          - plan: *23
            fault: null
            steps:
            - *15
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*30, 1], [*31, 0], *32, *33]
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798581038.404314, length: 0.6583259105682373}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE releases SET stock = stock - 1 WHERE id = 1 AND stock > 0, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
