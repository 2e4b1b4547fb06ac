Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &94 ['POST /allowance [inserts quotas]', POST /allowance], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/allowance"
    headers: &2 [[host, !bytes "127.0.0.1:13822"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &10 {slot: A, statement: &4 {Sql: [[SELECT used FROM quotas WHERE team = 7 LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [used], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &20 {Sql: [['INSERT INTO quotas (team, used) VALUES (7, 0) RETURNING used', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &13 {Sql: [[UPDATE quotas SET used = used + 1 WHERE team = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&6 [{id: &14 {actor: A, label: 2581944265, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &15 {actor: A, label: 1557465977, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [&7 {id: &16 {actor: A, label: 3222856616, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &8 [&17 {slot: A, request: POST /allowance, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &9 {name: quotas, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: team, is_key: false, data_type: "", is_generated: false}, {name: used, is_key: false, data_type: "", is_generated: false}], quoted: public.quotas, is_view: false}, row: ["1", "7", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/allowance"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &60 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: [used], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *5
      events: []
      trace: [*6, [*7, 1]]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &63
        - &78
          table: *9
          row: ["1", "7", "1"]
          count: -1
        - table: *9
          row: ["1", "7", "2"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [['POST /allowance [inserts quotas]', 'POST /allowance [inserts quotas]'], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - *10
        - *11
        - *5
        - &75 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &34
        - &37 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&61 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&62 {id: &21 {actor: B, label: 2581944265, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &22 {actor: B, label: 3222856616, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &35 [*17, &23 {slot: B, request: POST /allowance, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &24 {A: &18 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *18}
        logs: {}
        state:
          clock: {start: 1798793704.79646, length: 0.0709235668182373}
          changes: [{table: *9, row: ["3", "7", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [19189, 20629, 29171, 29829, 32807, 33331, 33413, 33665, 35915, 36333, 36945, 37011, 38537, 38779, 39647, 40609, 40647, 40775, 41319, 42137, 44459, 45713]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &48 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &29
        - &65 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &104 [{id: &38 {actor: B, label: 1557465977, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&66 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&67 {id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &30 [*23, *17]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793704.9221554, length: 0.0666968822479248}
          changes: [{table: *9, row: ["4", "7", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793705.2883759, length: 0.12960386276245117}
            changes: [{table: *9, row: ["7", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793705.4847233, length: 0.16440081596374512}
            changes: [{table: *9, row: ["8", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793706.109943, length: 0.15081262588500977}
            changes: [{table: *9, row: ["13", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: &40
            - *10
            - *11
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - {slot: A, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &98 {Written: {matched: 2, changed: 2}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &42
            - *37
            - &76 [&45 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &46 [&77 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&47 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &43 [{slot: A, request: POST /allowance, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}, *23]
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793705.097781, length: 0.11991739273071289}
              changes:
              - table: *9
                row: ["5", "7", "2"]
                count: 1
              - table: *9
                row: ["6", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793705.7289395, length: 0.11775851249694824}
              changes:
              - table: *9
                row: ["10", "7", "1"]
                count: 1
              - table: *9
                row: ["9", "7", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793705.954815, length: 0.10538887977600098}
              changes:
              - table: *9
                row: ["11", "7", "2"]
                count: 1
              - table: *9
                row: ["12", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &83 {Window: [[race, 1], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: &74 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: &95
            - *10
            - *11
            - *5
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &103 {Rows: {columns: [used], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            events: &96 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &97
            - *37
            - *44
            - [*45, 3]
            - *46
            - [*47, 2]
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793706.3614526, length: 0.05878496170043945}
              changes: [{table: *9, row: ["14", "7", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &51 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &52
          - *48
          - *49
          - *50
          events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &54 [[{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &55 [*23]
          endings: &56 {B: *18}
          logs: {}
          state:
            clock: {start: 1798793720.2627378, length: 0.055257320404052734}
            changes: [{table: *9, row: ["37", "7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps: *52
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *56
          logs: {}
          state:
            clock: {start: 1798793720.4192433, length: 0.06058001518249512}
            changes: [{table: *9, row: ["38", "7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: &84
          was_tried: true
          traces: [[*14, [&57 {file: rows.py, line: 38, function: sql, is_package: false}, &58 {file: rows.py, line: 280, function: allowance, is_package: false}]], [*16, [*57, &59 {file: rows.py, line: 283, function: allowance, is_package: false}]]]
          naming_table: [[2581944265, *58], [3222856616, *59]]
        fix: {Tried: [{UniqueIndex: {table: quotas, columns: [team]}}, {Verified: {schedules: 2, errors: [Constraint]}}]}
  - operations: [[POST /allowance, POST /allowance], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *31
        fault: null
        steps: &69
        - *60
        - *5
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &64 {Rows: {columns: [used], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &70 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &71 [*37, [*61, 1], [*62, 2]]
        reached: 0
        exchanges: &72 [*17, {slot: B, request: POST /allowance, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &73 {A: *18, B: &68 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793706.513133, length: 0.08522510528564453}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps: &85
        - &90 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *50
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *64, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &86 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &87 [*65, [*66, 1], [*67, 2]]
        reached: 0
        exchanges: &88 [*23, {slot: A, request: POST /allowance, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &89 {A: *68, B: *18}
        logs: {}
        state:
          clock: {start: 1798793706.6539056, length: 0.06916260719299316}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *31
          fault: null
          steps: *69
          events: *70
          trace: *71
          reached: 0
          exchanges: *72
          endings: *73
          logs: {}
          state:
            clock: {start: 1798793707.7988806, length: 0.06338000297546387}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *74
            fault: null
            steps: &79
            - *60
            - *5
            - *75
            - *36
            events: &80 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &81 [*37, *76, [*77, 3], [*47, 1]]
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793706.7635405, length: 0.08555030822753906}
              changes: &82
              - *78
              - table: *9
                row: ["1", "7", "3"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *74
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793706.9037907, length: 0.0544896125793457}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          - plan: *74
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793706.9919682, length: 0.05313277244567871}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *83
    follow_ups: &93
    - - race
      - 1
      - window_end: null
        sources: *84
        fix: Untried
  - operations: [[POST /allowance, 'POST /allowance [inserts quotas]'], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *31
        fault: null
        steps: *69
        events: *70
        trace: *71
        reached: 0
        exchanges: *72
        endings: *73
        logs: {}
        state:
          clock: {start: 1798793708.1287897, length: 0.07253074645996094}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps: *85
        events: *86
        trace: *87
        reached: 0
        exchanges: *88
        endings: *89
        logs: {}
        state:
          clock: {start: 1798793708.0148144, length: 0.0621333122253418}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *31
          fault: null
          steps: *69
          events: *70
          trace: *71
          reached: 0
          exchanges: *72
          endings: *73
          logs: {}
          state:
            clock: {start: 1798793709.4118865, length: 0.06342101097106934}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *74
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793708.2681868, length: 0.07518315315246582}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *74
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793708.3992095, length: 0.06469583511352539}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          - plan: *74
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793708.5289857, length: 0.045220375061035156}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *83
      - Schedule:
          run:
            plan: &102 {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *90
            - *50
            - *91
            - *92
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*65, &99 [&105 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [&100 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&101 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *30
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793709.5665991, length: 0.07302260398864746}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: *93
  - operations: [*94, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *31
        fault: null
        steps: *32
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793709.8280847, length: 0.127885103225708}
          changes: [{table: *9, row: ["16", "7", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps: *27
        events: *28
        trace: *29
        reached: 0
        exchanges: *30
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793709.7045937, length: 0.05512666702270508}
          changes: [{table: *9, row: ["15", "7", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793710.227576, length: 0.1141669750213623}
            changes: [{table: *9, row: ["19", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793710.431137, length: 0.1929481029510498}
            changes: [{table: *9, row: ["20", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793711.232059, length: 0.09022879600524902}
            changes: [{table: *9, row: ["25", "7", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793710.0366147, length: 0.1064608097076416}
              changes:
              - table: *9
                row: ["17", "7", "2"]
                count: 1
              - table: *9
                row: ["18", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793710.7333786, length: 0.13823652267456055}
              changes:
              - table: *9
                row: ["21", "7", "2"]
                count: 1
              - table: *9
                row: ["22", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793710.936211, length: 0.16924238204956055}
              changes:
              - table: *9
                row: ["23", "7", "2"]
                count: 1
              - table: *9
                row: ["24", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *83
      - Schedule:
          run:
            plan: *74
            fault: null
            steps: *95
            events: *96
            trace: *97
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793711.476054, length: 0.10877656936645508}
              changes: [{table: *9, row: ["26", "7", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *48
            - *49
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            - {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *98, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *65
            - *99
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &106 [*100, 4]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*101, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /allowance, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}, *17]
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793711.66821, length: 0.15221238136291504}
              changes:
              - table: *9
                row: ["27", "7", "2"]
                count: 1
              - table: *9
                row: ["28", "7", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *102
            fault: null
            steps:
            - *48
            - *49
            - *50
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *103, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *65
            - *104
            - [*105, 3]
            - *106
            - [*101, 2]
            reached: 1
            exchanges: *30
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793711.9283986, length: 0.11116194725036621}
              changes: [{table: *9, row: ["29", "7", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *51
          fault: null
          steps: *52
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *56
          logs: {}
          state:
            clock: {start: 1798793723.5237792, length: 0.0770876407623291}
            changes: [{table: *9, row: ["47", "7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps: *52
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *56
          logs: {}
          state:
            clock: {start: 1798793723.6840131, length: 0.06926631927490234}
            changes: [{table: *9, row: ["48", "7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: *84
        fix: Abandoned
  unchecked: []
  independent: []
  aborted: null
