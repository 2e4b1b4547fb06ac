Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, session, shelves, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /reset_total, POST /touch], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset_total"
    headers: &2 [[host, !bytes "127.0.0.1:14293"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &8 {Sql: [[SELECT touched FROM counters LEFT JOIN users USING (name), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &9 {Sql: [['UPDATE counters SET total = 9, touched = $1 WHERE name = ''likes''', ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &10 {actor: A, label: 1037046407, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 2489127803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /reset_total, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &14
        - &88
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "9", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/touch"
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
      - &24 {slot: A, statement: &26 {Sql: [[SELECT touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &25 {slot: A, statement: &33 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &28 {actor: A, label: 2323093942, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &29 {actor: A, label: 3274301023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&30 {slot: A, request: POST /touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &49
        - &31
          table: *1
          row: [likes, "9", "0"]
          count: -1
        - &89
          table: *1
          row: [likes, "9", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /reset_total, POST /reset_total], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - *6
        - *7
        - &65 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&21 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], &85 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], &57 [{id: &15 {actor: B, label: 1037046407, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &58 [{id: &16 {actor: B, label: 2489127803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*12, &17 {slot: B, request: POST /reset_total, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798700015.825606, length: 0.10713481903076172}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [17756, 22052, 23573, 23731, 32901, 35761, 35815, 35915, 36301, 38021, 38327, 38391, 38929, 40401, 40497, 41963, 42071, 42081, 42173, 44017, 45041, 45177]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &59 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &109 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &110 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&61 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], &62 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], &95 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], &96 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*17, *12]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700015.9543405, length: 0.11076712608337402}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &104 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *20
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*21, &67 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], &68 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], &107 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *22
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700016.0834246, length: 0.12811636924743652}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /touch, POST /touch], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &44
        - *24
        - *25
        - {slot: B, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &34 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &35 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *27
        trace: &45 [&48 [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 0], &56 [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 1], &86 [{id: &37 {actor: B, label: 2323093942, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &87 [{id: &38 {actor: B, label: 3274301023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &46 [*30, &39 {slot: B, request: POST /touch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700016.3852193, length: 0.10624551773071289}
          changes: &40
          - *31
          - table: *1
            row: [likes, "9", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps: &41
        - &90 {slot: B, statement: *26, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: &42 [&93 [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 0], &94 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1], &63 [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 2], &64 [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &43 [*39, *30]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700016.508358, length: 0.09150266647338867}
          changes: *40
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *41
          events: *36
          trace: *42
          reached: 0
          exchanges: *43
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700016.7159476, length: 0.06971406936645508}
            changes: *40
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *44
          events: *27
          trace: *45
          reached: 0
          exchanges: *46
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700016.8006353, length: 0.06500434875488281}
            changes: *40
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *44
          events: *27
          trace: *45
          reached: 0
          exchanges: *46
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700017.7127237, length: 0.09826111793518066}
            changes: *40
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps: &51
            - *24
            - *25
            - &83 {slot: B, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *47
            trace: &52 [*48, &105 [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 2], &106 [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3], &69 [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *46
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700016.6247556, length: 0.07203984260559082}
              changes: *49
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *50
            fault: null
            steps: *51
            events: *47
            trace: *52
            reached: 1
            exchanges: *46
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700016.883306, length: 0.09152412414550781}
              changes: *49
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          - plan: *50
            fault: null
            steps: *51
            events: *47
            trace: *52
            reached: 1
            exchanges: *46
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700016.9909198, length: 0.1019124984741211}
              changes: *49
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*28, [&79 {file: server.py, line: 18, function: one, is_package: false}, &54 {file: server.py, line: 86, function: touch, is_package: false}, &53 {file: server.py, line: 174, function: do_POST, is_package: false}]], [*29, [&55 {file: server.py, line: 87, function: touch, is_package: false}, *53]]]
          naming_table: [[2323093942, *54], [3274301023, *55]]
        fix: Untried
  - operations: [[POST /touch, POST /reset_total], false]
    progress: &82 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &71
        - *24
        - *25
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &92 {Sql: [['UPDATE counters SET total = 9, touched = $1 WHERE name = ''likes''', ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *27
        trace: &72 [*48, *56, *57, *58]
        reached: 0
        exchanges: &70 [*30, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700017.914431, length: 0.09476304054260254}
          changes: *49
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps: &73
        - *59
        - *60
        - {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: &74 [*61, *62, *63, *64]
        reached: 0
        exchanges: &75 [*17, *30]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700018.0301304, length: 0.09352493286132812}
          changes: *49
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *50
            fault: null
            steps:
            - *24
            - *25
            - *65
            - *66
            events: *47
            trace: [*48, *67, *68, *69]
            reached: 1
            exchanges: *70
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700018.1488137, length: 0.12199926376342773}
              changes: *49
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *23
          fault: null
          steps: *71
          events: *27
          trace: *72
          reached: 0
          exchanges: *70
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700018.3975601, length: 0.10275125503540039}
            changes: *49
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *73
          events: *36
          trace: *74
          reached: 0
          exchanges: *75
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700018.5154707, length: 0.13792848587036133}
            changes: *49
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *71
          events: *27
          trace: *72
          reached: 0
          exchanges: *70
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700019.2079535, length: 0.12200427055358887}
            changes: *49
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &76 {order: [B, A], pauses: [*16], swaps_workers: false}
            fault: null
            steps: *73
            events: &77 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: &78 [*61, [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *75
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700018.2909527, length: 0.09008383750915527}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *76
            fault: null
            steps: *73
            events: *77
            trace: *78
            reached: 1
            exchanges: *75
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700018.6848495, length: 0.11478614807128906}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          - plan: *76
            fault: null
            steps: *73
            events: *77
            trace: *78
            reached: 1
            exchanges: *75
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700018.8073997, length: 0.14383792877197266}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*15, &111 [*79, &80 {file: server.py, line: 164, function: reset_total, is_package: false}, *53]], [*16, &112 [&81 {file: server.py, line: 165, function: reset_total, is_package: false}, *53]]]
          naming_table: &113 [[1037046407, *80], [2489127803, *81]]
        fix: Untried
  - operations: [[POST /reset_total, POST /touch], false]
    progress: *82
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &101
        - *6
        - *7
        - *83
        - *84
        events: *27
        trace: &102 [*21, *85, *86, *87]
        reached: 0
        exchanges: &103 [*12, *39]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700019.4416873, length: 0.11603760719299316}
          changes: &97
          - *88
          - *89
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps: &98
        - *90
        - *91
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *92, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: &99 [*93, *94, *95, *96]
        reached: 0
        exchanges: &100 [*39, *12]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798700019.5869975, length: 0.09473991394042969}
          changes: *97
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *98
          events: *36
          trace: *99
          reached: 0
          exchanges: *100
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700019.8488748, length: 0.14118313789367676}
            changes: *97
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *101
          events: *27
          trace: *102
          reached: 0
          exchanges: *103
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700020.0030556, length: 0.12038826942443848}
            changes: *97
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *101
          events: *27
          trace: *102
          reached: 0
          exchanges: *103
          endings: *18
          logs: {}
          state:
            clock: {start: 1798700020.7902431, length: 0.12669849395751953}
            changes: *97
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *104
            fault: null
            steps: *101
            events: *47
            trace: &108 [*21, *105, *106, *107]
            reached: 1
            exchanges: *103
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700019.7105622, length: 0.11724615097045898}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *104
            fault: null
            steps: *101
            events: *47
            trace: *108
            reached: 1
            exchanges: *103
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700020.1521134, length: 0.10657620429992676}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          - plan: *104
            fault: null
            steps: *101
            events: *47
            trace: *108
            reached: 1
            exchanges: *103
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700020.284154, length: 0.08795595169067383}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *90
            - *91
            - *109
            - *110
            events: *77
            trace: [*93, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *100
            endings: *18
            logs: {}
            state:
              clock: {start: 1798700020.9555986, length: 0.11398696899414062}
              changes: *97
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
      - window_end: null
        sources:
          was_tried: true
          traces: [[*10, *111], [*11, *112]]
          naming_table: *113
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
