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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /shelve, POST /close], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/shelve"
    headers: &2 [[host, !bytes "127.0.0.1:17386"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &8 {Sql: [[SELECT is_closed FROM shelves WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [is_closed], first: ["'f'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &10 {Sql: [[UPDATE books SET shelf = 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &11 {actor: A, label: 3721272838, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &12 {actor: A, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /shelve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &15 [&82 {table: &1 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "1"], count: 1}, &64 {table: *1, row: [Emma, "2"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/close"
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
      - &25 {slot: A, statement: &27 {Sql: [[DELETE FROM books WHERE shelf = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &26 {slot: A, statement: &28 {Sql: [[UPDATE shelves SET is_closed = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &30 {actor: A, label: 258213789, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &31 {actor: A, label: 1931391660, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&32 {slot: A, request: POST /close, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &33
        - {table: *1, row: [Emma, "1"], count: -1}
        - &65 {table: &5 {name: shelves, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_closed, is_key: false, data_type: "", is_generated: false}], quoted: public.shelves, is_view: false}, row: ["1", f], count: -1}
        - &66 {table: *5, row: ["1", t], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /shelve, POST /shelve], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - *6
        - *7
        - &56 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&22 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], &61 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1], &45 [{id: &16 {actor: B, label: 3721272838, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &17 {actor: B, label: 875268855, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*13, &18 {slot: B, request: POST /shelve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798686864.8273387, length: 0.42125487327575684}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [12916, 17646, 27689, 28308, 33745, 35233, 35619, 35627, 36019, 36067, 36245, 39143, 41823, 42303, 42793, 43895, 44309, 44453, 45271, 45457, 46797, 46853]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&49 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0], &50 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1], &71 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*18, *13]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798686865.2861438, length: 0.33217954635620117}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &77 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *21
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*22, &57 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2], &58 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], &81 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *23
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686865.7065163, length: 0.29973578453063965}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /close, POST /close], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &40
        - *25
        - *26
        - &78 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &35 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *29
        trace: [&42 [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 0], &44 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 1], &62 [{id: &37 {actor: B, label: 258213789, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &63 [{id: &38 {actor: B, label: 1931391660, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &43 [*32, &39 {slot: B, request: POST /close, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798686866.0818102, length: 0.3903524875640869}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *28, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: [&69 [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 0], &70 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1], &51 [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 2], &52 [{id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*39, *32]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798686866.5607564, length: 0.4620480537414551}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &55 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: *40
            events: *41
            trace: [*42, &79 [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 2], &80 [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3], &59 [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *43
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686867.0863512, length: 0.5009016990661621}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /close, POST /shelve], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps:
        - *25
        - *26
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &68 {Rows: {columns: [is_closed], first: ["'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: [*42, *44, *45]
        reached: 0
        exchanges: [*32, {slot: B, request: POST /shelve, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *14, B: &72 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798686868.507674, length: 0.2552671432495117}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - *46
        - *47
        - &53 {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        events: *36
        trace: [*49, *50, *51, *52]
        reached: 0
        exchanges: &54 [*18, *32]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798686868.840086, length: 0.4559450149536133}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *46
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *48
            events: &89 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*49, [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *54
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686869.4326494, length: 0.4897007942199707}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *55
            fault: null
            steps:
            - *25
            - *26
            - *56
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *41
            trace: [*42, *57, *58, *59]
            reached: 1
            exchanges: [*32, *18]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686870.045603, length: 0.2852938175201416}
              changes: *33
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
          count: 2
    follow_ups: []
  - operations: [[POST /shelve, POST /close], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &73
        - *6
        - *7
        - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *60
        events: *29
        trace: &74 [*22, *61, *62, *63]
        reached: 0
        exchanges: &75 [*13, *39]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798686870.6305134, length: 0.3864402770996094}
          changes: &76
          - *64
          - *65
          - *66
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - &86 {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *67
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *68, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [*69, *70, *71]
        reached: 0
        exchanges: [*39, {slot: A, request: POST /shelve, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *72, B: *14}
        logs: {}
        state:
          clock: {start: 1798686871.1344864, length: 0.52099609375}
          changes: [*65, *66]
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
          plan: *24
          fault: null
          steps: *73
          events: *29
          trace: *74
          reached: 0
          exchanges: *75
          endings: *19
          logs: {}
          state:
            clock: {start: 1798686872.1405873, length: 0.4523334503173828}
            changes: *76
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *73
          events: *29
          trace: *74
          reached: 0
          exchanges: *75
          endings: *19
          logs: {}
          state:
            clock: {start: 1798686873.4129295, length: 0.27851104736328125}
            changes: *76
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *77
            fault: null
            steps: &83
            - *6
            - *7
            - *78
            - *60
            events: *41
            trace: &84 [*22, *79, *80, *81]
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686871.7134037, length: 0.35019445419311523}
              changes: &85
              - *82
              - *64
              - *65
              - *66
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *77
            fault: null
            steps: *83
            events: *41
            trace: *84
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686872.7091563, length: 0.2846488952636719}
              changes: *85
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *77
            fault: null
            steps: *83
            events: *41
            trace: *84
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686873.05288, length: 0.28126025199890137}
              changes: *85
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *86
            - *67
            - *87
            - *88
            events: *89
            trace: [*69, [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*39, *13]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798686873.792906, length: 0.3490424156188965}
              changes: *85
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
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*11, [{file: server.py, line: 18, function: one, is_package: false}, &91 {file: server.py, line: 53, function: shelve, is_package: false}, &90 {file: server.py, line: 95, function: do_POST, is_package: false}]], [*12, [&92 {file: server.py, line: 55, function: shelve, is_package: false}, *90]]]
          naming_table: [[3721272838, *91], [875268855, *92]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
