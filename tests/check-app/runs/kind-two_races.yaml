Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [1, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &31 {slot: A, statement: &2 {Sql: [[SELECT data FROM plans WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [data], first: ["'{\"credits\": 0}'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &3 ["'{\"credits\": 1, \"updated\": 1798582198.28\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &4 {Sql: [[UPDATE meta SET value = clock_timestamp() WHERE name = 'seen', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &5 {Sql: [[SELECT value FROM meta WHERE name = 'views', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &11 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *3, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582199.72\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [value], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &14 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &44 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &45
        - [&68 {id: &20 {actor: A, label: 3083918921, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&77 {id: &21 {actor: A, label: 2644749436, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&78 {id: &22 {actor: A, label: 3566248279, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&79 {id: &23 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &24 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &15 {actor: B, label: 3083918921, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &16 {actor: B, label: 2644749436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &17 {actor: B, label: 3566248279, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &18 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &19 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: []
        endings: &25 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798582197.2132108, length: 2.7506134510040283}
          changes:
          - {table: &7 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [seen, "2026-12-29 22:09:59.744324+00"], count: 1}
          - &26 {table: *7, row: [seen, "0"], count: -1}
          - &27 {table: *7, row: [views, "0"], count: -1}
          - &28 {table: *7, row: [views, "2"], count: 1}
          - &29
            table: &8 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 0}"]
            count: -1
          - table: *8
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582199.7286623}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [24191, 24305, 26591, 28944, 36125, 36357, 36707, 36949, 37239, 37459, 37999, 38523, 40057, 40467, 42365, 42583, 43127, 44115, 44321, 45537, 45901, 46027]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &35 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &12 ["'{\"credits\": 1, \"updated\": 1798582200.80\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *12, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582201.90\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &51
        - [&58 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&59 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&60 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&61 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&63 {id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &64 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &65 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &66 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &67 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798582199.9804134, length: 2.3189537525177}
          changes:
          - {table: *7, row: [seen, "2026-12-29 22:10:01.923252+00"], count: 1}
          - *26
          - *27
          - *28
          - *29
          - table: *8
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582201.90117}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *31
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582203.39\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        - *33
        - *34
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: {A: *6}
        logs: {}
        state:
          clock: {start: 1798582202.3249528, length: 1.2173042297363281}
          changes:
          - {table: *7, row: [seen, "2026-12-29 22:10:03.404282+00"], count: 1}
          - *26
          - *27
          - &39 {table: *7, row: [views, "1"], count: 1}
          - *29
          - table: *8
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 1, \"updated\": 1798582203.397477}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *35
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582204.24\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - *38
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: {B: *6}
        logs: {}
        state:
          clock: {start: 1798582203.5537746, length: 0.8431248664855957}
          changes:
          - {table: *7, row: [seen, "2026-12-29 22:10:04.254042+00"], count: 1}
          - *26
          - *27
          - *39
          - *29
          - table: *8
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 1, \"updated\": 1798582204.2442732}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *31
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &40 ["'{\"credits\": 1, \"updated\": 1798582205.48\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        - *33
        - *34
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *40, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582207.42\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        - *42
        - *43
        events: *44
        trace: *45
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798582204.4172993, length: 3.3934731483459473}
          changes:
          - {table: *7, row: [seen, "2026-12-29 22:10:07.449143+00"], count: 1}
          - *26
          - *27
          - *28
          - *29
          - table: *8
            row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582207.4260652}"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *35
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &46 ["'{\"credits\": 1, \"updated\": 1798582212.68\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *38
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *46, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582214.07\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          - *49
          events: *50
          trace: *51
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582211.4800308, length: 3.022975444793701}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:14.09035+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582214.0726213}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *31
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &52 ["'{\"credits\": 1, \"updated\": 1798582215.55\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *52, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582216.93\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582214.55349, length: 2.897763729095459}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:16.966786+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582216.9350479}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *35
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &53 ["'{\"credits\": 1, \"updated\": 1798582219.90\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *38
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *53, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582221.52\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          - *49
          events: *50
          trace: *51
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582217.498733, length: 4.407962322235107}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:21.543417+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582221.522813}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *31
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &54 ["'{\"credits\": 1, \"updated\": 1798582223.64\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *54, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582223.98\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582221.9376771, length: 2.4212400913238525}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:24.002372+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582223.9877348}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *31
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &55 ["'{\"credits\": 1, \"updated\": 1798582225.43\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *55, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582228.14\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582224.3693883, length: 4.312388181686401}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:28.163169+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582228.1441975}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *31
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &56 ["'{\"credits\": 1, \"updated\": 1798582230.62\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *56, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582231.10\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582228.723231, length: 2.9216299057006836}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:31.125782+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582231.1082916}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &57 ["'{\"credits\": 1, \"updated\": 1798582233.53\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *57]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582233.87\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace:
          - [*58, 1]
          - [*59, 2]
          - [*60, 3]
          - [*61, 4]
          - [*62, 5]
          - [*63, 0]
          - *64
          - *65
          - *66
          - *67
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582231.742904, length: 2.4365451335906982}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:33.889694+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582233.8788896}"]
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
            plan: &69 {order: [A, B], pauses: [*21]}
            fault: null
            steps:
            - *35
            - &70 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582210.78\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582210.79\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - *47
            - *48
            - *49
            events: &71 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &72
            - &76 [*68, 1]
            - &80 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&81 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&82 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&83 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&84 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&94 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &95 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &96 [&85 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798582209.3426468, length: 2.101369857788086}
              changes:
              - {table: *7, row: [seen, "2026-12-29 22:10:11.131644+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 1, \"updated\": 1798582210.787193}"]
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
          - plan: *69
            fault: null
            steps:
            - *35
            - *70
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582236.38\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582236.41\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - *47
            - *48
            - *49
            events: *71
            trace: *72
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798582234.2083366, length: 2.9260189533233643}
              changes:
              - {table: *7, row: [seen, "2026-12-29 22:10:36.797376+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 1, \"updated\": 1798582236.3829176}"]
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
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *31
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &73 ["'{\"credits\": 1, \"updated\": 1798582241.26\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *73, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582243.41\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582239.5020297, length: 4.368849515914917}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:43.448714+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582243.4198182}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *35
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &74 ["'{\"credits\": 1, \"updated\": 1798582245.74\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *38
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *74, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582247.19\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          - *49
          events: *50
          trace: *51
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798582243.89194, length: 3.7515974044799805}
            changes:
            - {table: *7, row: [seen, "2026-12-29 22:10:47.213954+00"], count: 1}
            - *26
            - *27
            - *28
            - *29
            - table: *8
              row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582247.1953692}"]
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
            plan: &86 {order: [A, B], pauses: [*24]}
            fault: null
            steps:
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &75 ["'{\"credits\": 1, \"updated\": 1798582238.57\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *75]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - &88 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582238.59\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            events: &90 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace: &91
            - *76
            - &93 [*77, 2]
            - [*78, 3]
            - [*79, 4]
            - *80
            - [*81, 6]
            - [*82, 7]
            - [*83, 8]
            - [*84, 9]
            - [*85, 5]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798582237.1713912, length: 2.3028175830841064}
              changes:
              - {table: *7, row: [seen, "2026-12-29 22:10:38.617724+00"], count: 1}
              - *26
              - *27
              - *39
              - *29
              - table: *8
                row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582238.594191}"]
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
          - plan: *86
            fault: null
            steps:
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &87 ["'{\"credits\": 1, \"updated\": 1798582249.42\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *87]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *88
            - *89
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582249.47\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            events: *90
            trace: *91
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798582247.687519, length: 2.7114648818969727}
              changes:
              - {table: *7, row: [seen, "2026-12-29 22:10:49.491574+00"], count: 1}
              - *26
              - *27
              - *39
              - *29
              - table: *8
                row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582249.4724808}"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22]}
            fault: null
            steps:
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [data], first: &92 ["'{\"credits\": 1, \"updated\": 1798582252.36\u2026'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, *92]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582252.41\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - *48
            - *49
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *76
            - *93
            - *80
            - [*81, 4]
            - [*82, 5]
            - [*83, 6]
            - [*84, 7]
            - [*94, 3]
            - *95
            - *96
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798582250.4318957, length: 3.666520833969116}
              changes:
              - {table: *7, row: [seen, "2026-12-29 22:10:53.294668+00"], count: 1}
              - *26
              - *27
              - *28
              - *29
              - table: *8
                row: ["1", "2026-12-29 22:09:53.666116+00", "{\"credits\": 2, \"updated\": 1798582252.4107237}"]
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
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: "UPDATE plans SET data = '{\"credits\": 1, \"updated\": 1798582198.28\u2026' WHERE id = 1"
        sources:
          was_tried: true
          traces: [[{actor: A, label: 2644749436, occurrence: 0}, [&100 {file: kinds.py, line: 58, function: inside_json, is_package: false}, &97 {file: kinds.py, line: 91, function: two_races, is_package: false}, &98 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3083918921, occurrence: 0}, [&101 {file: kinds.py, line: 41, function: one, is_package: false}, &99 {file: kinds.py, line: 56, function: inside_json, is_package: false}, *97, *98]]]
          naming_table: [[3083918921, *99], [2644749436, *100]]
        fix: Untried
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1203889119, occurrence: 0}, [*101, &103 {file: kinds.py, line: 51, function: beside_a_time, is_package: false}, &102 {file: kinds.py, line: 92, function: two_races, is_package: false}, *98]], [{actor: A, label: 3541808462, occurrence: 0}, [&104 {file: kinds.py, line: 52, function: beside_a_time, is_package: false}, *102, *98]]]
          naming_table: [[1203889119, *103], [3541808462, *104]]
        fix: Untried
  unchecked: []
  aborted: null
