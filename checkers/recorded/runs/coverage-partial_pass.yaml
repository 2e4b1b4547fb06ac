Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  - operations: [[lost_update, lost_update], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [1, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &50 {slot: A, statement: &1 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: &6 {Sql: [[UPDATE counters SET n = 0 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE counters SET n = 1 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &19 [&53 [&25 {id: &11 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &54 [{id: &12 {actor: A, label: 21159193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744968.179544, length: 1.6604604721069336}
          changes: &14 [&26 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12627, 15626, 17708, 29271, 33135, 33207, 35181, 36345, 36493, 36835, 37369, 38145, 38581, 39379, 39945, 40021, 41095, 41699, 42815, 43893, 45989, 46215]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &24 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &23 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&67 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&68 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744969.8635995, length: 1.2905700206756592}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744965.562702, length: 2.5498623847961426}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798744973.793154, length: 1.8903942108154297}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798744975.713202, length: 2.1796534061431885}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &28
            - *24
            - &61 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &29 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &30 [[*25, 1], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &74 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744971.5486014, length: 2.207254409790039}
              changes: &31 [*26, &59 {table: *4, row: ["1", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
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
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744977.9472828, length: 1.6810834407806396}
              changes: *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: UPDATE counters SET n = 0 + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  - operations: [[increments, increments], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *16
        fault: null
        steps: &46
        - &32 {slot: A, statement: &33 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        - *32
        - *32
        - &34 {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *34
        - *34
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &48
        - &49 [{id: &41 {actor: A, label: 1393069336, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &42 {actor: A, label: 1393069336, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: A, label: 1393069336, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &44 {actor: A, label: 1393069336, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&55 {id: &37 {actor: B, label: 1393069336, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&56 {id: &38 {actor: B, label: 1393069336, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&57 {id: &39 {actor: B, label: 1393069336, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&58 {id: &40 {actor: B, label: 1393069336, occurrence: 3}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744980.417634, length: 0.9106595516204834}
          changes: &45 [&60 {table: *4, row: ["2", "0"], count: -1}, {table: *4, row: ["2", "8"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps:
        - &35 {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - *35
        - *35
        - &36 {slot: A, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *36
        - *36
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &63 [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &66 [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *42, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *43, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *44, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744981.3836133, length: 1.3644297122955322}
          changes: *45
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *46
        events: *47
        trace: *48
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744979.6834362, length: 0.7052454948425293}
          changes: *45
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*42], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *32
            - *34
            - *34
            - *34
            - *34
            - *32
            - *32
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *49
            - [&70 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &71 [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &72 [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &73 [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744983.1268451, length: 0.5853989124298096}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[lost_update, increments], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [3, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *16
        fault: null
        steps:
        - *50
        - *51
        - &52 {slot: B, statement: *33, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - *52
        - *52
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - *53
        - *54
        - [*55, 2]
        - [*56, 3]
        - [*57, 4]
        - [*58, 5]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744983.7476914, length: 0.9044234752655029}
          changes: &69
          - *26
          - *59
          - *60
          - {table: *4, row: ["2", "4"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps:
        - *35
        - *35
        - *35
        - *35
        - *61
        - *62
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *63
        - *64
        - *65
        - *66
        - [*67, 4]
        - [*68, 5]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798744984.6737, length: 1.1426973342895508}
          changes: *69
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *27
            fault: null
            steps:
            - *50
            - *34
            - *62
            - *34
            - *34
            - *34
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *53
            - [*70, 1]
            - *71
            - *72
            - *73
            - *74
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798744985.8576267, length: 0.7584593296051025}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
