Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [[lost_update, lost_update], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &22
        - &16 {slot: A, statement: &1 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &6 {Sql: [[UPDATE counters SET n = 0 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE counters SET n = 1 + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &24 [&56 [&28 {id: &11 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &57 [{id: &12 {actor: A, label: 21159193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798583407.6638803, length: 2.203845739364624}
          changes: &14 [&18 {table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12958, 18703, 18950, 27720, 33455, 34753, 35115, 35621, 35647, 39429, 40911, 41127, 41133, 41553, 41927, 42203, 42465, 42503, 43241, 43415, 43973, 44843]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &25
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &27 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&70 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&71 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583409.918186, length: 2.0199837684631348}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &73
        - *16
        - *17
        events: &74 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &75 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &47 {A: *3}
        logs: {}
        state:
          clock: {start: 1798583411.960222, length: 1.2378993034362793}
          changes: &21 [*18, &62 {table: *4, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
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
        endings: &49 {B: *3}
        logs: {}
        state:
          clock: {start: 1798583413.2334766, length: 0.8831582069396973}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583414.150719, length: 1.9292128086090088}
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798583418.2001011, length: 1.8777990341186523}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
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
          endings: *13
          logs: {}
          state:
            clock: {start: 1798583420.1077304, length: 1.4840474128723145}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *13
          logs: {}
          state:
            clock: {start: 1798583421.6154494, length: 1.7326633930206299}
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
            plan: &29 {order: [A, B], pauses: [*12]}
            fault: null
            steps: &30
            - *19
            - &64 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &31 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &32 [[*28, 1], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &86 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798583416.5757635, length: 1.5886740684509277}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798583423.411102, length: 1.417816400527954}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798583424.8723924, length: 1.0143680572509766}
              changes: *21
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
    follow_ups: [[race, 1, {window_end: UPDATE counters SET n = 0 + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  - cast: [[increments, increments], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [2, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &51
        - &33 {slot: A, statement: &34 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - *33
        - *33
        - &35 {slot: B, statement: *34, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - *35
        - *35
        events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &53
        - [&54 {id: &42 {actor: A, label: 1393069336, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &43 {actor: A, label: 1393069336, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &44 {actor: A, label: 1393069336, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &45 {actor: A, label: 1393069336, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&58 {id: &38 {actor: B, label: 1393069336, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&59 {id: &39 {actor: B, label: 1393069336, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&60 {id: &40 {actor: B, label: 1393069336, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&61 {id: &41 {actor: B, label: 1393069336, occurrence: 3}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583427.3832018, length: 0.9555904865264893}
          changes: &46 [&48 {table: *4, row: ["2", "0"], count: -1}, {table: *4, row: ["2", "8"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &36 {slot: B, statement: *34, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *36
        - *36
        - &37 {slot: A, statement: *34, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        - *37
        - *37
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &66 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &67 [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *42, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *43, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *44, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *45, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583428.35517, length: 0.8444170951843262}
          changes: *46
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *33
        - *33
        - *33
        - *33
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *42, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *43, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *47
        logs: {}
        state:
          clock: {start: 1798583429.2459426, length: 0.4680643081665039}
          changes: &50 [*48, &63 {table: *4, row: ["2", "4"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &76
        - *36
        - *36
        - *36
        - *36
        events: &77 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &78 [[{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *39, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *40, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *49
        logs: {}
        state:
          clock: {start: 1798583429.7588491, length: 0.6457266807556152}
          changes: *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *51
        events: *52
        trace: *53
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583430.4626982, length: 1.278292179107666}
          changes: *46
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
            plan: {order: [A, B], pauses: [*43]}
            fault: null
            steps:
            - *36
            - *37
            - *37
            - *36
            - *36
            - *36
            - *37
            - *37
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - [*54, 1]
            - [&82 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &83 [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &84 [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &85 [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798583432.0516346, length: 0.7401957511901855}
              changes: *46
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
  - cast: [[lost_update, increments], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [3, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &79
        - *16
        - *17
        - &55 {slot: B, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *55
        - *55
        - *55
        events: &80 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &81
        - *56
        - *57
        - [*58, 2]
        - [*59, 3]
        - [*60, 4]
        - [*61, 5]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583434.2783551, length: 1.428746223449707}
          changes: &72
          - *18
          - *62
          - *48
          - *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - *36
        - *36
        - *36
        - *36
        - *64
        - *65
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *66
        - *67
        - *68
        - *69
        - [*70, 4]
        - [*71, 5]
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583435.750522, length: 1.1317625045776367}
          changes: *72
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: *73
        events: *74
        trace: *75
        reached: 0
        exchanges: []
        endings: *47
        logs: {}
        state:
          clock: {start: 1798583436.9342484, length: 1.0217924118041992}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: *76
        events: *77
        trace: *78
        reached: 0
        exchanges: []
        endings: *49
        logs: {}
        state:
          clock: {start: 1798583437.9947667, length: 0.6479344367980957}
          changes: *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *79
        events: *80
        trace: *81
        reached: 0
        exchanges: []
        endings: *13
        logs: {}
        state:
          clock: {start: 1798583438.6621075, length: 1.351579189300537}
          changes: *72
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
            plan: *29
            fault: null
            steps:
            - *16
            - *35
            - *65
            - *35
            - *35
            - *35
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *56
            - [*82, 1]
            - *83
            - *84
            - *85
            - *86
            reached: 1
            exchanges: []
            endings: *13
            logs: {}
            state:
              clock: {start: 1798583440.107606, length: 0.8997533321380615}
              changes: *72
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
  aborted: null
