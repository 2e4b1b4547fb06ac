Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, loans, session, shelves, users]
    indirect: [ensure_invoice]
    routines: [ensure_invoice]
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], loans: ["1:id"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {loans: [shelves], shelves: [loans]}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /sync, POST /export], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/sync"
    headers: &1 [[host, !bytes "127.0.0.1:18496"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &7 {Sql: [[SELECT ensure_invoice(6), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [ensure_invoice], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &9 {actor: A, label: 2000096627, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &4 [{id: &10 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&11 {slot: A, request: POST /sync, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &5 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "6", null], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/export"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &44 {slot: A, statement: &45 {Sql: [[SELECT ensure_invoice(7) AS id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &46 {Rows: {columns: [id], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *3
      events: []
      trace: [[{id: &48 {actor: A, label: 1918687374, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], *4]
      reached: 0
      exchanges: [&51 {slot: A, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["2", "7", null], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /sync, POST /sync], false]
    progress: &43 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *6
        - *3
        - &78 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &49 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], &79 [{id: &13 {actor: B, label: 2000096627, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &50 [{id: &14 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*11, &15 {slot: B, request: POST /sync, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &16 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798755445.3179553, length: 0.07964849472045898}
          changes: [{table: *5, row: ["5", "6", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [19612, 19820, 20712, 28710, 32945, 33097, 33919, 34249, 35461, 36037, 36193, 37765, 38207, 39173, 41105, 41563, 42895, 43525, 44279, 45929, 45937, 46147]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &32 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [&81 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], &54 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], &94 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &55 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *11]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755445.4061713, length: 0.07672572135925293}
          changes: [{table: *5, row: ["6", "6", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755445.6006973, length: 0.10135841369628906}
            changes: [{table: *5, row: ["9", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755445.722622, length: 0.08017420768737793}
            changes: [{table: *5, row: ["10", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755446.5986257, length: 0.37682652473449707}
            changes: [{table: *5, row: ["11", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755447.0775926, length: 0.2191929817199707}
            changes: [{table: *5, row: ["12", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *24
            events: &30 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &31 [*28, &87 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], &64 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], &65 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755445.497075, length: 0.08610200881958008}
              changes:
              - table: *5
                row: ["7", "6", null]
                count: 1
              - table: *5
                row: ["8", "6", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *24
            events: *30
            trace: *31
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755447.3261673, length: 0.21401596069335938}
              changes:
              - table: *5
                row: ["13", "6", null]
                count: 1
              - table: *5
                row: ["14", "6", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Reference:
          plan: &34 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &35
          - *32
          - *33
          events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &37 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], &68 [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &38 [*15]
          endings: &39 {B: *12}
          logs: {}
          state:
            clock: {start: 1798755456.8645568, length: 0.09160923957824707}
            changes: [{table: *5, row: ["55", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798755456.9940758, length: 0.04063248634338379}
            changes: [{table: *5, row: ["56", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*9, &40 [&72 {file: server.py, line: 18, function: one, is_package: false}, &41 {file: server.py, line: 170, function: sync, is_package: false}, &73 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*13, *40]]
          naming_table: [&42 [2000096627, *41], *42]
        fix: &77 {Tried: [Serializable, {Verified: {schedules: 1, errors: [Serialization]}}]}
  - operations: [[POST /export, POST /export], false]
    progress: *43
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &60
        - *44
        - *3
        - &90 {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *47
        events: *25
        trace: &61 [&63 [{id: *48, position: 0, pauses_before: 0, is_uncontended: false}, 0], *49, &91 [{id: &53 {actor: B, label: 1918687374, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], *50]
        reached: 0
        exchanges: &62 [*51, &56 {slot: B, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755447.5827417, length: 0.16620802879333496}
          changes: [{table: *5, row: ["15", "7", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: &57
        - &67 {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *46, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - &80 {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        events: *20
        trace: &58 [&93 [{id: *53, position: 0, pauses_before: 0, is_uncontended: false}, 0], *54, &82 [{id: *48, position: 1, pauses_before: 0, is_uncontended: true}, 2], *55]
        reached: 0
        exchanges: &59 [*56, *51]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755447.7769196, length: 0.3012239933013916}
          changes: [{table: *5, row: ["16", "7", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *57
          events: *20
          trace: *58
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755448.4986134, length: 0.21109461784362793}
            changes: [{table: *5, row: ["19", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *60
          events: *25
          trace: *61
          reached: 0
          exchanges: *62
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755448.7423, length: 0.10879254341125488}
            changes: [{table: *5, row: ["20", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *60
          events: *25
          trace: *61
          reached: 0
          exchanges: *62
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755449.023943, length: 0.16477155685424805}
            changes: [{table: *5, row: ["21", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: *60
            events: *30
            trace: &66 [*63, &99 [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 2], *64, *65]
            reached: 1
            exchanges: *62
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755448.1396077, length: 0.327239990234375}
              changes:
              - table: *5
                row: ["17", "7", null]
                count: 1
              - table: *5
                row: ["18", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *60
            events: *30
            trace: *66
            reached: 1
            exchanges: *62
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755449.2347102, length: 0.1628882884979248}
              changes:
              - table: *5
                row: ["22", "7", null]
                count: 1
              - table: *5
                row: ["23", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *48, unaffected: []}]}
      - Reference:
          plan: *34
          fault: null
          steps: &69
          - *67
          - *33
          events: *36
          trace: &70 [[{id: *53, position: 0, pauses_before: 0, is_uncontended: true}, 0], *68]
          reached: 0
          exchanges: &71 [*56]
          endings: *39
          logs: {}
          state:
            clock: {start: 1798755457.608409, length: 0.09097146987915039}
            changes: [{table: *5, row: ["61", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *69
          events: *36
          trace: *70
          reached: 0
          exchanges: *71
          endings: *39
          logs: {}
          state:
            clock: {start: 1798755457.7264066, length: 0.08824396133422852}
            changes: [{table: *5, row: ["62", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*48, &74 [*72, &75 {file: server.py, line: 176, function: export, is_package: false}, *73]], [*53, *74]]
          naming_table: [&76 [1918687374, *75], *76]
        fix: *77
  - operations: [[POST /export, POST /sync], false]
    progress: &89 {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &86
        - *44
        - *3
        - *78
        - *47
        events: *25
        trace: [*63, *49, *79, *50]
        reached: 0
        exchanges: &88 [*51, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755449.6772995, length: 0.3672301769256592}
          changes: [{table: *5, row: ["25", "7", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: &83
        - *32
        - *33
        - *80
        - *52
        events: *20
        trace: &84 [*81, *54, *82, *55]
        reached: 0
        exchanges: &85 [*15, *51]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755449.4485807, length: 0.18860411643981934}
          changes: [{table: *5, row: ["24", "7", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *83
          events: *20
          trace: *84
          reached: 0
          exchanges: *85
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755450.3947394, length: 0.23467707633972168}
            changes: [{table: *5, row: ["27", "7", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: *86
            events: *30
            trace: [*63, *87, *64, *65]
            reached: 1
            exchanges: *88
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755450.0944057, length: 0.25132083892822266}
              changes: [{table: *5, row: ["26", "7", null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &101 {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *83
            events: &102 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*81, [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 2], &103 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &104 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *85
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755450.692446, length: 0.1665654182434082}
              changes: [{table: *5, row: ["28", "7", null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /sync, POST /export], false]
    progress: *89
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &98
        - *6
        - *3
        - *90
        - *47
        events: *25
        trace: [*28, *49, *91, *50]
        reached: 0
        exchanges: &100 [*11, *56]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755451.1476555, length: 0.21707940101623535}
          changes:
          - table: *5
            row: ["31", "6", null]
            count: 1
          - table: *5
            row: ["32", "7", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: &95
        - *67
        - *33
        - *92
        - *52
        events: *20
        trace: &96 [*93, *54, *94, *55]
        reached: 0
        exchanges: &97 [*56, *11]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798755450.8869846, length: 0.23669195175170898}
          changes:
          - table: *5
            row: ["29", "7", null]
            count: 1
          - table: *5
            row: ["30", "6", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *95
          events: *20
          trace: *96
          reached: 0
          exchanges: *97
          endings: *16
          logs: {}
          state:
            clock: {start: 1798755451.6480222, length: 0.19375109672546387}
            changes:
            - table: *5
              row: ["35", "7", null]
              count: 1
            - table: *5
              row: ["36", "6", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: *98
            events: *30
            trace: [*28, *99, *64, *65]
            reached: 1
            exchanges: *100
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755451.410712, length: 0.21270251274108887}
              changes:
              - table: *5
                row: ["33", "6", null]
                count: 1
              - table: *5
                row: ["34", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *101
            fault: null
            steps: *95
            events: *102
            trace: [*93, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], *103, *104]
            reached: 1
            exchanges: *97
            endings: *16
            logs: {}
            state:
              clock: {start: 1798755451.8705406, length: 0.21799063682556152}
              changes:
              - table: *5
                row: ["37", "7", null]
                count: 1
              - table: *5
                row: ["38", "6", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
