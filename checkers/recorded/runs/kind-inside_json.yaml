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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: A, statement: &1 {Sql: [[SELECT data FROM plans WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [data], first: ["'{\"credits\": 0}'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &2 ["'{\"credits\": 1, \"updated\": 1798744295.78\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *2, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744298.35\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &19 [&35 [&30 {id: &10 {actor: A, label: 3083918921, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&31 {id: &11 {actor: A, label: 2644749436, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&32 {id: &8 {actor: B, label: 3083918921, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &33 [{id: &9 {actor: B, label: 2644749436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &12 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744293.4365203, length: 5.496829509735107}
          changes:
          - &13
            table: &5 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 0}"]
            count: -1
          - table: *5
            row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744298.3580983}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [13763, 21583, 25786, 27266, 33011, 33265, 34337, 34685, 35163, 35839, 40667, 40699, 40949, 40959, 41247, 41969, 41993, 43703, 44145, 45105, 45769, 46095]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &21 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &7 ["'{\"credits\": 1, \"updated\": 1798744301.93\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *7, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744305.29\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &24 [[&43 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798744298.9711177, length: 6.941439151763916}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744305.2940166}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - *16
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &17 ["'{\"credits\": 1, \"updated\": 1798744290.28\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *17, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744292.81\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798744288.1761317, length: 5.22014594078064}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744292.8102798}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps:
          - *21
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &22 ["'{\"credits\": 1, \"updated\": 1798744315.70\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *22, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744318.63\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744313.4989207, length: 5.720354318618774}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744318.6316023}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &25 ["'{\"credits\": 1, \"updated\": 1798744321.37\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *25, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744323.79\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744319.3281195, length: 5.0553553104400635}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744323.7951915}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - *21
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &26 ["'{\"credits\": 1, \"updated\": 1798744326.98\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *26, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744330.18\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744324.4383898, length: 6.252793073654175}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744330.186745}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &27 ["'{\"credits\": 1, \"updated\": 1798744334.06\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *27, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744334.81\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744330.7650843, length: 4.591291427612305}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744334.8145826}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &28 ["'{\"credits\": 1, \"updated\": 1798744337.59\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *28, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744341.70\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744335.4328084, length: 6.822098016738892}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744341.7061145}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &29 ["'{\"credits\": 1, \"updated\": 1798744345.91\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &37 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *29]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744346.64\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [&38 [*30, 1], [*31, 2], [*32, 0], *33]
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744342.2977424, length: 4.7864789962768555}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744346.6403205}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - *21
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &34 ["'{\"credits\": 1, \"updated\": 1798744349.43\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *34, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744350.15\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744347.1412885, length: 3.5424933433532715}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 2, \"updated\": 1798744350.1558235}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744312.04\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744312.14\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*35, [&39 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], &40 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&41 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744308.8713763, length: 4.5721447467803955}
              changes:
              - *13
              - table: *5
                row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 1, \"updated\": 1798744312.0468328}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *36
            fault: null
            steps:
            - *21
            - *37
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744354.01\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744354.03\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*38, [*39, 0], *40, [*41, 2]]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744350.7271442, length: 4.610640287399292}
              changes:
              - *13
              - table: *5
                row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 1, \"updated\": 1798744354.0175877}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *16
            - *42
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744358.41\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744358.42\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*43, 1], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744355.4147415, length: 4.479511260986328}
              changes:
              - *13
              - table: *5
                row: ["1", "2026-12-31 19:11:27.445919+00", "{\"credits\": 1, \"updated\": 1798744358.411708}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: "UPDATE plans SET data = '{\"credits\": 1, \"updated\": 1798744295.78\u2026' WHERE id = 1"
        sources:
          was_tried: true
          traces: [[*10, [{file: kinds.py, line: 41, function: one, is_package: false}, &45 {file: kinds.py, line: 56, function: inside_json, is_package: false}, &44 {file: kinds.py, line: 252, function: null, is_package: false}]], [*11, [&46 {file: kinds.py, line: 58, function: inside_json, is_package: false}, *44]]]
          naming_table: [[3083918921, *45], [2644749436, *46]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
