Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [accounts, counters, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - &29
        plan: {order: [A, B], pauses: []}
        fault: null
        steps: &23
        - &16 {slot: A, statement: &1 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &6 {Sql: [[UPDATE counters SET n = 0 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE counters SET n = 1 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &25 [&30 [{id: &11 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 21159193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798581033.5117927, length: 0.8446099758148193}
          changes: &14 [&18 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: &15 {query: SELECT * FROM counters WHERE n > 0, rows: [["1", "2"]]}
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &26
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &28 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798581034.3936062, length: 1.0933701992034912}
          changes: *14
          calls: []
          violation: *15
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *16
        - *17
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798581035.499364, length: 0.4394707679748535}
          changes: &21 [*18, {table: *4, row: ["1", "1"], count: 1}]
          calls: []
          violation: &22 {query: SELECT * FROM counters WHERE n > 0, rows: [["1", "1"]]}
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *19
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798581035.9589212, length: 0.37246060371398926}
          changes: *21
          calls: []
          violation: *22
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798581036.3486876, length: 0.914592981338501}
          changes: *14
          calls: []
          violation: *15
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798581037.4182298, length: 0.707514762878418}
            changes: *14
            calls: []
            violation: *15
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run: *29
          number: 0
          replays:
          - plan: {order: [A, B], pauses: []}
            fault: null
            steps: *23
            events: *24
            trace: *25
            reached: 0
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798581038.1552217, length: 0.7778964042663574}
              changes: *14
              calls: []
              violation: *15
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798581039.55482, length: 0.6527271270751953}
            changes: *14
            calls: []
            violation: *15
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798581040.2265108, length: 0.7876200675964355}
            changes: *14
            calls: []
            violation: *15
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*12]}
            fault: null
            steps: &32
            - *16
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &33 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &34 [*30, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798581038.9735065, length: 0.563894510269165}
              changes: *21
              calls: []
              violation: *22
              keys: []
              expired_keys: []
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
            endings: *13
            logs: {}
            state:
              clock: {start: 1798581041.0442646, length: 0.6209461688995361}
              changes: *21
              calls: []
              violation: *22
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798581041.6835067, length: 0.6181440353393555}
              changes: *21
              calls: []
              violation: *22
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE counters SET n = 0 + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [invariant, 0, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
