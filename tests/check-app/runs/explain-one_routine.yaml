Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, session, shelves, users]
    indirect: [ensure_invoice]
    routines: [ensure_invoice]
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /sync, POST /export], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/sync"
    headers: &1 [[host, !bytes "127.0.0.1:28109"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      - &34 {slot: A, statement: &35 {Sql: [[SELECT ensure_invoice(7) AS id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &36 {Rows: {columns: [id], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *3
      events: []
      trace: [[{id: &38 {actor: A, label: 1918687374, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], *4]
      reached: 0
      exchanges: [&41 {slot: A, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
    progress: &33 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *6
        - *3
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &39 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &13 {actor: B, label: 2000096627, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &40 [{id: &14 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*11, &15 {slot: B, request: POST /sync, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &16 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798700235.1715071, length: 0.18058013916015625}
          changes: [{table: *5, row: ["5", "6", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12939, 15129, 21498, 28952, 33419, 33779, 33801, 34105, 34395, 34541, 34633, 35349, 35755, 36599, 37503, 38443, 39947, 41909, 42485, 44119, 44653, 45823]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], &45 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &46 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *11]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700235.3628738, length: 0.10336470603942871}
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
            clock: {start: 1798700235.550302, length: 0.11586165428161621}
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
            clock: {start: 1798700235.6829138, length: 0.14806294441223145}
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
            clock: {start: 1798700236.6374145, length: 0.1490309238433838}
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
            trace: &31 [*28, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], &55 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], &56 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700235.4771795, length: 0.06535863876342773}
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
              clock: {start: 1798700236.798742, length: 0.07481980323791504}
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
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*9, [&58 {file: server.py, line: 18, function: one, is_package: false}, &32 {file: server.py, line: 170, function: sync, is_package: false}, &59 {file: server.py, line: 192, function: do_POST, is_package: false}]]], naming_table: [[2000096627, *32]]}, fix: Untried}]]
  - operations: [[POST /export, POST /export], false]
    progress: *33
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &51
        - *34
        - *3
        - {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        events: *25
        trace: &52 [&54 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 0], *39, [{id: &44 {actor: B, label: 1918687374, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], *40]
        reached: 0
        exchanges: &53 [*41, &47 {slot: B, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700236.884918, length: 0.07625794410705566}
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
        steps: &48
        - {slot: B, statement: *35, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *36, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *42
        - {slot: A, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        events: *20
        trace: &49 [[{id: *44, position: 0, pauses_before: 0, is_uncontended: false}, 0], *45, [{id: *38, position: 1, pauses_before: 0, is_uncontended: true}, 2], *46]
        reached: 0
        exchanges: &50 [*47, *41]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700236.9736056, length: 0.10365533828735352}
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
          steps: *48
          events: *20
          trace: *49
          reached: 0
          exchanges: *50
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700237.2135208, length: 0.12437558174133301}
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
          steps: *51
          events: *25
          trace: *52
          reached: 0
          exchanges: *53
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700237.3854532, length: 0.07297945022583008}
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
          steps: *51
          events: *25
          trace: *52
          reached: 0
          exchanges: *53
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700238.1423018, length: 0.0966486930847168}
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
            steps: *51
            events: *30
            trace: &57 [*54, [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 2], *55, *56]
            reached: 1
            exchanges: *53
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700237.0948443, length: 0.10179638862609863}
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
            steps: *51
            events: *30
            trace: *57
            reached: 1
            exchanges: *53
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700238.24812, length: 0.1365501880645752}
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
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*38, [*58, &60 {file: server.py, line: 176, function: export, is_package: false}, *59]]], naming_table: [[1918687374, *60]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
