Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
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
        - &37 {slot: A, statement: &2 {Sql: [[UPDATE meta SET value = clock_timestamp() WHERE name = 'seen', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: A, statement: &3 {Sql: [[SELECT value FROM meta WHERE name = 'views', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: A, statement: &7 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [value], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - [&31 {id: &13 {actor: A, label: 3566248279, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &14 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &15 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &10 {actor: B, label: 3566248279, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &11 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &36 [{id: &12 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744293.892772, length: 5.521195650100708}
          changes:
          - {table: &5 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [seen, "2026-12-31 19:11:38.752255+00"], count: 1}
          - &17 {table: *5, row: [seen, "0"], count: -1}
          - &18 {table: *5, row: [views, "0"], count: -1}
          - &19 {table: *5, row: [views, "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [17414, 19073, 19488, 20585, 34845, 34949, 35393, 36551, 36779, 38251, 38453, 38965, 39099, 39459, 39823, 40697, 43655, 43671, 43697, 44231, 45581, 45703]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &28
        - &70 [&39 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&40 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&41 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &43 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &44 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798744299.468726, length: 6.6163859367370605}
          changes:
          - {table: *5, row: [seen, "2026-12-31 19:11:45.477091+00"], count: 1}
          - *17
          - *18
          - *19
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
        endings: *16
        logs: {}
        state:
          clock: {start: 1798744289.0973492, length: 4.734975337982178}
          changes:
          - {table: *5, row: [seen, "2026-12-31 19:11:33.334493+00"], count: 1}
          - *17
          - *18
          - *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744313.65138, length: 5.560880661010742}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:11:58.764047+00"], count: 1}
            - *17
            - *18
            - *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744319.282955, length: 5.054860591888428}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:03.850752+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744324.4209697, length: 6.703020811080933}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:10.561075+00"], count: 1}
            - *17
            - *18
            - *19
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
          steps:
          - *29
          - *30
          - &45 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &46 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &68 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &69 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - &49 [*31, 1]
          - &50 [*32, 2]
          - [*33, 3]
          - [*34, 0]
          - *35
          - *36
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744331.1956263, length: 4.751083135604858}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:15.280887+00"], count: 1}
            - *17
            - *18
            - *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744335.999593, length: 7.021520376205444}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:22.240021+00"], count: 1}
            - *17
            - *18
            - *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744343.0998626, length: 4.412307024002075}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:26.73055+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps:
          - *37
          - *38
          - &62 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - &66 [*39, 1]
          - &67 [*40, 2]
          - [*41, 3]
          - [*42, 0]
          - *43
          - *44
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744347.5543802, length: 3.6112663745880127}
            changes:
            - {table: *5, row: [seen, "2026-12-31 19:12:30.645099+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: &52
            - *29
            - *30
            - *45
            - *46
            - *47
            - *48
            events: &53 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &54
            - *49
            - *50
            - &58 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&59 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&60 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&61 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798744309.0595634, length: 4.544574737548828}
              changes:
              - {table: *5, row: [seen, "2026-12-31 19:11:52.391571+00"], count: 1}
              - *17
              - *18
              - &55 {table: *5, row: [views, "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *51
            fault: null
            steps: *52
            events: *53
            trace: *54
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798744351.215802, length: 4.544575929641724}
              changes:
              - {table: *5, row: [seen, "2026-12-31 19:12:34.447799+00"], count: 1}
              - *17
              - *18
              - *55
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
      - {Window: [[race, 1], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *56
            - *47
            - *48
            - *57
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *49
            - *58
            - [*59, 3]
            - [*60, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*61, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798744360.5923126, length: 4.212395191192627}
              changes:
              - {table: *5, row: [seen, "2026-12-31 19:12:43.564928+00"], count: 1}
              - *17
              - *18
              - *19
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
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *62
            - *63
            - *64
            - *65
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *66
            - *67
            - [&71 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&72 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&73 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&74 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798744364.8955474, length: 4.004027843475342}
              changes:
              - {table: *5, row: [seen, "2026-12-31 19:12:47.528011+00"], count: 1}
              - *17
              - *18
              - *55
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
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *68
            - *30
            - *45
            - *46
            - *69
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *70
            - [*71, 2]
            - [*72, 3]
            - [*73, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*74, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798744368.9825394, length: 5.249021053314209}
              changes:
              - {table: *5, row: [seen, "2026-12-31 19:12:52.63038+00"], count: 1}
              - *17
              - *18
              - *19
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE meta SET value = 1 WHERE name = 'views'
        sources:
          was_tried: true
          traces: [[*14, [{file: kinds.py, line: 41, function: one, is_package: false}, &76 {file: kinds.py, line: 51, function: beside_a_time, is_package: false}, &75 {file: kinds.py, line: 252, function: null, is_package: false}]], [*15, [&77 {file: kinds.py, line: 52, function: beside_a_time, is_package: false}, *75]]]
          naming_table: [[1203889119, *76], [3541808462, *77]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
