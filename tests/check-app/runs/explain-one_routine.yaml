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
    headers: &1 [[host, !bytes "127.0.0.1:28232"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      - &42 {slot: A, statement: &43 {Sql: [[SELECT ensure_invoice(7) AS id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &44 {Rows: {columns: [id], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *3
      events: []
      trace: [[{id: &46 {actor: A, label: 1918687374, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], *4]
      reached: 0
      exchanges: [&49 {slot: A, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
    progress: &41 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *6
        - *3
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &47 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &13 {actor: B, label: 2000096627, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &48 [{id: &14 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*11, &15 {slot: B, request: POST /sync, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &16 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798700750.290591, length: 0.11626887321472168}
          changes: [{table: *5, row: ["5", "6", null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [15926, 16440, 21895, 26828, 33637, 34715, 35157, 36063, 36275, 37093, 37953, 38297, 39975, 40993, 41041, 42119, 43469, 44951, 45563, 45847, 46459, 46719]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &32 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], &52 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &53 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *11]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700750.4248261, length: 0.0976862907409668}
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
            clock: {start: 1798700750.668161, length: 0.06861400604248047}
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
            clock: {start: 1798700750.7509627, length: 0.09920835494995117}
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
            clock: {start: 1798700751.629188, length: 0.08397245407104492}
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
            trace: &31 [*28, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], &62 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], &63 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700750.5478072, length: 0.11210775375366211}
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
              clock: {start: 1798700751.734749, length: 0.2082676887512207}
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
      - Reference:
          plan: &34 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &35
          - *32
          - *33
          events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &37 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &38 [*15]
          endings: &39 {B: *12}
          logs: {}
          state:
            clock: {start: 1798700754.4310462, length: 0.0782938003540039}
            changes: [{table: *5, row: ["29", "6", null], count: 1}]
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
            clock: {start: 1798700754.5458605, length: 0.07234954833984375}
            changes: [{table: *5, row: ["30", "6", null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*13, [&65 {file: server.py, line: 18, function: one, is_package: false}, &40 {file: server.py, line: 170, function: sync, is_package: false}, &66 {file: server.py, line: 192, function: do_POST, is_package: false}]]], naming_table: [[2000096627, *40]]}, fix: {Tried: [Serializable, {Verified: {schedules: 1, errors: [Serialization]}}]}}]]
  - operations: [[POST /export, POST /export], false]
    progress: *41
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &58
        - *42
        - *3
        - {slot: B, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        events: *25
        trace: &59 [&61 [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 0], *47, [{id: &51 {actor: B, label: 1918687374, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], *48]
        reached: 0
        exchanges: &60 [*49, &54 {slot: B, request: POST /export, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700751.9652207, length: 0.13169550895690918}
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
        steps: &55
        - {slot: B, statement: *43, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *44, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: A, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *50
        events: *20
        trace: &56 [[{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0], *52, [{id: *46, position: 1, pauses_before: 0, is_uncontended: true}, 2], *53]
        reached: 0
        exchanges: &57 [*54, *49]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798700752.127953, length: 0.19395232200622559}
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
          steps: *55
          events: *20
          trace: *56
          reached: 0
          exchanges: *57
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700752.6013591, length: 0.18097877502441406}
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
          steps: *58
          events: *25
          trace: *59
          reached: 0
          exchanges: *60
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700752.818808, length: 0.16967225074768066}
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
          steps: *58
          events: *25
          trace: *59
          reached: 0
          exchanges: *60
          endings: *16
          logs: {}
          state:
            clock: {start: 1798700753.335798, length: 0.09990334510803223}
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
            steps: *58
            events: *30
            trace: &64 [*61, [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2], *62, *63]
            reached: 1
            exchanges: *60
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700752.362881, length: 0.19105935096740723}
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
            steps: *58
            events: *30
            trace: *64
            reached: 1
            exchanges: *60
            endings: *16
            logs: {}
            state:
              clock: {start: 1798700753.4675012, length: 0.15045738220214844}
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
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*51, [*65, &67 {file: server.py, line: 176, function: export, is_package: false}, *66]]], naming_table: [[1918687374, *67]]}, fix: Abandoned}]]
  unchecked: []
  independent: []
  aborted: null
