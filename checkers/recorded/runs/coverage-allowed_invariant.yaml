Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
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
      - &25
        plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &30 {slot: A, statement: &1 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &6 {Sql: [[UPDATE counters SET n = 0 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE counters SET n = 1 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &20 [&33 [&27 {id: &11 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 21159193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744848.6177719, length: 2.234931230545044}
          changes: &14 [&28 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: &15 {query: SELECT * FROM counters WHERE n > 0, rows: [["1", "2"]]}
          keys: []
          expired_keys: []
          ports: &16 [19890, 20530, 25788, 28026, 34251, 34539, 34797, 35749, 36815, 37355, 38661, 39623, 40409, 40535, 42487, 42767, 42789, 43091, 44593, 45091, 45093, 46191]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &24 [&43 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744850.8970513, length: 1.671152114868164}
          changes: *14
          calls: []
          violation: *15
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744846.1311088, length: 2.445131301879883}
          changes: *14
          calls: []
          violation: *15
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798744852.7846298, length: 1.577172040939331}
            changes: *14
            calls: []
            violation: *15
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run: *25
          number: 0
          replays:
          - plan: *17
            fault: null
            steps: *18
            events: *19
            trace: *20
            reached: 0
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744854.4210117, length: 2.9835050106048584}
              changes: *14
              calls: []
              violation: *15
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798744859.5461562, length: 2.002261161804199}
            changes: *14
            calls: []
            violation: *15
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *26
            - &42 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &31 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*27, 1], [&34 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0], &35 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &36 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744857.4411333, length: 2.027000665664673}
              changes: &37 [*28, {table: *4, row: ["1", "1"], count: 1}]
              calls: []
              violation: &38 {query: SELECT * FROM counters WHERE n > 0, rows: [["1", "1"]]}
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: &39
            - *30
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *32
            events: &40 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &41 [*33, [*34, 1], *35, *36]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744861.6355553, length: 1.51658296585083}
              changes: *37
              calls: []
              violation: *38
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *39
            events: *40
            trace: *41
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744863.1885638, length: 1.4629945755004883}
              changes: *37
              calls: []
              violation: *38
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *42
            - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*43, [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744864.6821733, length: 1.1302473545074463}
              changes: *37
              calls: []
              violation: *38
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[invariant, 0, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}], [race, 1, {window_end: UPDATE counters SET n = 0 + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
