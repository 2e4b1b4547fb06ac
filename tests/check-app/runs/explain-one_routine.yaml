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
    headers: &1 [[host, !bytes "127.0.0.1:27930"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &49 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &13 {actor: B, label: 2000096627, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &50 [{id: &14 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*11, &15 {slot: B, request: POST /sync, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &16 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798745662.9480278, length: 0.35651183128356934}
          changes: [{table: *5, row: ["5", "6", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [19672, 21665, 22581, 29574, 34877, 35137, 36591, 36843, 37715, 38083, 38577, 38619, 39169, 39821, 40871, 42533, 42819, 44363, 44701, 45015, 45457, 45477]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &32 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], &54 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &55 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *11]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745663.3660803, length: 0.24797677993774414}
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
            clock: {start: 1798745663.8844323, length: 0.2174992561340332}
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
            clock: {start: 1798745664.1748486, length: 0.2794182300567627}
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
            clock: {start: 1798745664.767891, length: 0.19659209251403809}
            changes: [{table: *5, row: ["11", "6", null], count: 1}]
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
            trace: &31 [*28, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], &64 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], &65 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745663.6431637, length: 0.2238311767578125}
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
              clock: {start: 1798745665.0104892, length: 0.2217724323272705}
              changes:
              - table: *5
                row: ["12", "6", null]
                count: 1
              - table: *5
                row: ["13", "6", null]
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
            clock: {start: 1798745677.3161213, length: 0.2764570713043213}
            changes: [{table: *5, row: ["39", "6", null], count: 1}]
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
            clock: {start: 1798745677.6644096, length: 0.12837767601013184}
            changes: [{table: *5, row: ["40", "6", null], count: 1}]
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
        - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *47
        events: *25
        trace: &61 [&63 [{id: *48, position: 0, pauses_before: 0, is_uncontended: false}, 0], *49, [{id: &53 {actor: B, label: 1918687374, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], *50]
        reached: 0
        exchanges: &62 [*51, &56 {slot: B, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745665.29483, length: 0.2776167392730713}
          changes: [{table: *5, row: ["14", "7", null], count: 1}]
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
        - {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        events: *20
        trace: &58 [[{id: *53, position: 0, pauses_before: 0, is_uncontended: false}, 0], *54, [{id: *48, position: 1, pauses_before: 0, is_uncontended: true}, 2], *55]
        reached: 0
        exchanges: &59 [*56, *51]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745665.6086388, length: 0.25394725799560547}
          changes: [{table: *5, row: ["15", "7", null], count: 1}]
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
            clock: {start: 1798745666.3000731, length: 0.20009875297546387}
            changes: [{table: *5, row: ["18", "7", null], count: 1}]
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
            clock: {start: 1798745666.5649934, length: 0.25006747245788574}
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
            clock: {start: 1798745666.9568589, length: 0.14531421661376953}
            changes: [{table: *5, row: ["20", "7", null], count: 1}]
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
            trace: &66 [*63, [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 2], *64, *65]
            reached: 1
            exchanges: *62
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745665.9958894, length: 0.2764286994934082}
              changes:
              - table: *5
                row: ["16", "7", null]
                count: 1
              - table: *5
                row: ["17", "7", null]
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
              clock: {start: 1798745667.1697264, length: 0.181410551071167}
              changes:
              - table: *5
                row: ["21", "7", null]
                count: 1
              - table: *5
                row: ["22", "7", null]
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
            clock: {start: 1798745679.1680634, length: 0.11656379699707031}
            changes: [{table: *5, row: ["45", "7", null], count: 1}]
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
            clock: {start: 1798745679.3348813, length: 0.14693856239318848}
            changes: [{table: *5, row: ["46", "7", null], count: 1}]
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
  unchecked: []
  independent: [[[POST /export, POST /sync], false], [[POST /sync, POST /export], false]]
  aborted: null
