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
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [0, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: A, statement: &2 {Sql: [[SELECT data FROM plans WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [data], first: ["'{\"credits\": 0}'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &3 ["'{\"credits\": 1, \"updated\": 1798744745.43\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &4 {Sql: [[UPDATE meta SET value = clock_timestamp() WHERE name = 'seen', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &5 {Sql: [[SELECT value FROM meta WHERE name = 'views', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &11 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *3, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744748.19\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [value], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &14 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &41
        - &72 [&56 {id: &20 {actor: A, label: 3083918921, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &100 [&57 {id: &21 {actor: A, label: 2644749436, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &101 [&58 {id: &22 {actor: A, label: 3566248279, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &102 [&59 {id: &23 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&60 {id: &24 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&61 {id: &15 {actor: B, label: 3083918921, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &62 [{id: &16 {actor: B, label: 2644749436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &63 [{id: &17 {actor: B, label: 3566248279, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &64 [{id: &18 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &65 [{id: &19 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: []
        endings: &25 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798744743.2445054, length: 5.510388612747192}
          changes:
          - {table: &7 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [seen, "2026-12-31 19:19:08.203344+00"], count: 1}
          - &26 {table: *7, row: [seen, "0"], count: -1}
          - &27 {table: *7, row: [views, "0"], count: -1}
          - &28 {table: *7, row: [views, "2"], count: 1}
          - &29
            table: &8 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 0}"]
            count: -1
          - table: *8
            row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744748.1922042}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [20703, 23866, 24828, 25881, 33603, 34211, 34377, 35039, 36783, 37481, 37639, 38969, 39589, 39909, 39969, 40303, 41035, 41095, 41965, 43291, 45169, 45577]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &43 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &12 ["'{\"credits\": 1, \"updated\": 1798744751.38\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *12, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744753.03\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &52
        - [&113 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&116 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744748.804679, length: 4.654977560043335}
          changes:
          - {table: *7, row: [seen, "2026-12-31 19:19:13.0559+00"], count: 1}
          - *26
          - *27
          - *28
          - *29
          - table: *8
            row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744753.0384274}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: *31
        fault: null
        steps:
        - *32
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &36 ["'{\"credits\": 1, \"updated\": 1798744739.87\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - *35
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *36, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744742.73\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        - *38
        - *39
        events: *40
        trace: *41
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744737.3364575, length: 5.8499755859375}
          changes:
          - {table: *7, row: [seen, "2026-12-31 19:19:02.744593+00"], count: 1}
          - *26
          - *27
          - *28
          - *29
          - table: *8
            row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744742.7352026}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &47 ["'{\"credits\": 1, \"updated\": 1798744761.24\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *47, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744764.05\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *50
          events: *51
          trace: *52
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744758.7956212, length: 5.803768634796143}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:24.075851+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744764.0516279}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps:
          - *32
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &53 ["'{\"credits\": 1, \"updated\": 1798744766.21\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *34
          - *35
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *53, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744767.85\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744764.701031, length: 3.5291693210601807}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:27.878322+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744767.8552501}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &54 ["'{\"credits\": 1, \"updated\": 1798744769.64\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *54, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744771.50\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *50
          events: *51
          trace: *52
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744768.281524, length: 3.525226354598999}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:31.513413+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744771.504315}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &55 ["'{\"credits\": 1, \"updated\": 1798744773.34\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &69 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *55]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - &85 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &86 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744773.64\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - &70 [*56, 1]
          - &87 [*57, 2]
          - &88 [*58, 3]
          - &89 [*59, 4]
          - [*60, 5]
          - [*61, 0]
          - *62
          - *63
          - *64
          - *65
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744771.8376882, length: 2.2443768978118896}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:33.652409+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744773.6456842}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps:
          - *32
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &66 ["'{\"credits\": 1, \"updated\": 1798744775.91\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *34
          - *35
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *66, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744779.00\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744774.1247115, length: 5.491332292556763}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:39.032415+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744779.0079036}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps:
          - *32
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &67 ["'{\"credits\": 1, \"updated\": 1798744781.57\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *34
          - *35
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *67, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744782.00\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744779.6566133, length: 2.677971124649048}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:42.021831+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744782.0095165}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &68 ["'{\"credits\": 1, \"updated\": 1798744783.74\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *68, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744784.27\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *50
          events: *51
          trace: *52
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744782.3681896, length: 2.4348132610321045}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:44.290262+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744784.274449}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *69
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744757.76\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744757.77\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - *46
            - *48
            - *49
            - *50
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *70
            - &90 [&73 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &74 [&91 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &75 [&92 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &76 [&93 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &77 [&94 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&78 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &79 [&111 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &80 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &81 [&95 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744755.3216822, length: 3.407749652862549}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:19:18.192683+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 1, \"updated\": 1798744757.7628186}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *71
            fault: null
            steps:
            - *32
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744787.32\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &112 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744787.42\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - &98 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &99 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - &109 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &110 {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *72
            - [*73, 2]
            - *74
            - *75
            - *76
            - *77
            - [*78, 1]
            - *79
            - *80
            - *81
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744784.8468099, length: 3.572148561477661}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:19:47.956109+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 1, \"updated\": 1798744787.3244636}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *20, unaffected: []}]}
      - Reference:
          plan: *31
          fault: null
          steps:
          - *32
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &82 ["'{\"credits\": 1, \"updated\": 1798744795.48\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *34
          - *35
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *82, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744797.86\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744792.725002, length: 5.867310523986816}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:19:57.892654+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744797.8677804}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &83 ["'{\"credits\": 1, \"updated\": 1798744801.51\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *83, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744804.48\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *50
          events: *51
          trace: *52
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744798.6417565, length: 6.3935487270355225}
            changes:
            - {table: *7, row: [seen, "2026-12-31 19:20:04.512661+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744804.4861124}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &96 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &84 ["'{\"credits\": 1, \"updated\": 1798744791.56\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *84]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *85
            - *86
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744791.62\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - *46
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *70
            - *87
            - *88
            - *89
            - *90
            - &103 [*91, 6]
            - &104 [*92, 7]
            - &105 [*93, 8]
            - &106 [*94, 9]
            - [*95, 5]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744788.5004444, length: 4.147797346115112}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:19:51.651915+00"], count: 1}
              - *26
              - *27
              - &107 {table: *7, row: [views, "1"], count: 1}
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744791.6237366}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *96
            fault: null
            steps:
            - *32
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &97 ["'{\"credits\": 1, \"updated\": 1798744807.96\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *97, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744808.22\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *98
            - *99
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *72
            - *100
            - *101
            - *102
            - [*73, 5]
            - *103
            - *104
            - *105
            - *106
            - [*95, 4]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744805.1030958, length: 4.360614061355591}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:20:08.254367+00"], count: 1}
              - *26
              - *27
              - *107
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744808.2290344}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *23, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *32
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &108 ["'{\"credits\": 1, \"updated\": 1798744815.81\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *108, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744816.04\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *98
            - *99
            - *109
            - *110
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *72
            - *100
            - [*73, 3]
            - [*91, 4]
            - [*92, 5]
            - [*93, 6]
            - [*94, 7]
            - [*111, 2]
            - *80
            - *81
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744813.618888, length: 3.697979688644409}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:20:16.700886+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744816.0494864}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *112
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744825.72\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798744825.73\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - *37
            - *38
            - *39
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - &115 [*113, 1]
            - &117 [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&118 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&119 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&120 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&121 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&122 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &123 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &124 [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744822.1810594, length: 4.639450311660767}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:20:26.213711+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 1, \"updated\": 1798744825.7277844}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &114 ["'{\"credits\": 1, \"updated\": 1798744833.85\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *112
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *114]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798744833.88\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - *38
            - *39
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *115
            - [*116, 2]
            - *117
            - [*118, 4]
            - [*119, 5]
            - [*120, 6]
            - [*121, 7]
            - [*122, 3]
            - *123
            - *124
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744831.1635737, length: 4.1225104331970215}
              changes:
              - {table: *7, row: [seen, "2026-12-31 19:20:34.58877+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-31 19:18:56.506285+00", "{\"credits\": 2, \"updated\": 1798744833.8853884}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: "UPDATE plans SET data = '{\"credits\": 1, \"updated\": 1798744745.43\u2026' WHERE id = 1"
        sources:
          was_tried: true
          traces: [[*20, [&127 {file: kinds.py, line: 56, function: inside_json, is_package: false}, &125 {file: kinds.py, line: 91, function: two_races, is_package: false}, &126 {file: kinds.py, line: 252, function: null, is_package: false}]], [*21, [&128 {file: kinds.py, line: 58, function: inside_json, is_package: false}, *125, *126]]]
          naming_table: [[3083918921, *127], [2644749436, *128]]
        fix: Untried
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*23, [&130 {file: kinds.py, line: 51, function: beside_a_time, is_package: false}, &129 {file: kinds.py, line: 92, function: two_races, is_package: false}, *126]], [*24, [&131 {file: kinds.py, line: 52, function: beside_a_time, is_package: false}, *129, *126]]]
          naming_table: [[1203889119, *130], [3541808462, *131]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
