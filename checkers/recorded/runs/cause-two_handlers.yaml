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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /deposit, POST /withdraw], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/deposit"
    headers: &2 [[host, !bytes "127.0.0.1:22862"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &8 {slot: A, statement: &4 {Sql: [[SELECT total FROM counters, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &17 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &18 {Sql: [[UPDATE counters SET total = $1, ["5"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &7 [[{id: &11 {actor: A, label: 2867776062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &12 {actor: A, label: 2577199497, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /deposit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &39
        - &16
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "5", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/withdraw"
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
      - &53 {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [total], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &54 {slot: A, statement: &57 {Sql: [[UPDATE counters SET total = $1, ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *6
      events: []
      trace: *7
      reached: 0
      exchanges: [&55 {slot: A, request: POST /withdraw, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &69
        - &101
          table: *1
          row: [likes, "3", "0"]
          count: 1
        - &56
          table: *1
          row: [likes, "5", "0"]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /deposit, POST /deposit], false]
    progress: &52 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &32 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - *8
        - *9
        - *6
        - &68 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: B, statement: &19 {Sql: [[UPDATE counters SET total = $1, ["10"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &35
        - &38 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &20 {actor: B, label: 2867776062, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &21 {actor: B, label: 2577199497, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &22 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &36 [*14, &23 {slot: B, request: POST /deposit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &24 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798743966.8935945, length: 0.17072510719299316}
          changes: &25
          - *16
          - &89
            table: *1
            row: [likes, "10", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [17357, 20229, 24877, 24922, 32833, 33295, 34261, 34445, 34697, 37071, 39421, 39661, 40497, 40597, 40897, 41377, 44393, 44595, 44869, 45699, 46423, 46687]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - &102 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *17, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &30
        - &92 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &95 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &31 [*23, *14]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743967.0828319, length: 0.20025634765625}
          changes: *25
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743967.427084, length: 0.1550304889678955}
            changes: *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743967.6189709, length: 0.14101958274841309}
            changes: *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743968.3414953, length: 0.27579426765441895}
            changes: *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &41
            - *8
            - *9
            - &44 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *6
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &43
            - *38
            - [&47 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&48 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&49 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *36
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743967.3039694, length: 0.1044776439666748}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *36
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743967.7848523, length: 0.11157417297363281}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *36
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743967.9251251, length: 0.13515067100524902}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &71 {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: &72 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *8
            - *9
            - *6
            - *44
            - *45
            - *37
            events: &74 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &75
            - *38
            - *46
            - [*47, 3]
            - [*48, 4]
            - [*49, 2]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *36
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743968.699573, length: 0.24492263793945312}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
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
        sources: &121
          was_tried: true
          traces: [[*11, [&76 {file: server.py, line: 18, function: one, is_package: false}, &50 {file: server.py, line: 291, function: deposit, is_package: false}, &51 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*12, [*50, *51]]]
          naming_table: [[2867776062, *50], [2577199497, *50]]
        fix: &78 {Tried: [{ForUpdate: 2867776062}, {Verified: {schedules: 2, errors: []}}]}
  - operations: [[POST /withdraw, POST /withdraw], false]
    progress: *52
    background_tables: []
    evidence:
      serial:
      - plan: *32
        fault: null
        steps: &66
        - *53
        - *54
        - *6
        - &79 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &59 {Rows: {columns: [total], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &60 {Sql: [[UPDATE counters SET total = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        events: *34
        trace: *35
        reached: 0
        exchanges: &67 [*55, &62 {slot: B, request: POST /withdraw, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743968.974499, length: 0.14579558372497559}
          changes: &63
          - table: *1
            row: [likes, "1", "0"]
            count: 1
          - *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: &64
        - &80 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *57, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *58
        - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *59, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *60, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *61
        events: *29
        trace: *30
        reached: 0
        exchanges: &65 [*62, *55]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743969.1357095, length: 0.16554999351501465}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *64
          events: *29
          trace: *30
          reached: 0
          exchanges: *65
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743969.4933398, length: 0.15487909317016602}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *66
          events: *34
          trace: *35
          reached: 0
          exchanges: *67
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743969.6825156, length: 0.17996835708618164}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *66
          events: *34
          trace: *35
          reached: 0
          exchanges: *67
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743970.3736835, length: 0.20971894264221191}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *40
            fault: null
            steps: &70
            - *53
            - *54
            - *68
            - &73 {slot: B, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *6
            events: *42
            trace: *43
            reached: 1
            exchanges: *67
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743969.335529, length: 0.14613795280456543}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *70
            events: *42
            trace: *43
            reached: 1
            exchanges: *67
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743969.8937464, length: 0.19295811653137207}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *70
            events: *42
            trace: *43
            reached: 1
            exchanges: *67
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743970.1192727, length: 0.16359949111938477}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *71
      - Schedule:
          run:
            plan: *72
            fault: null
            steps:
            - *53
            - *54
            - *6
            - *68
            - *73
            - *37
            events: *74
            trace: *75
            reached: 1
            exchanges: *67
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743970.6294277, length: 0.1868443489074707}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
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
        sources: &99
          was_tried: true
          traces: [[*11, [*76, &77 {file: server.py, line: 298, function: withdraw, is_package: false}, *51]], [*12, [*77, *51]]]
          naming_table: [[2867776062, *77], [2577199497, *77]]
        fix: *78
  - operations: [[POST /withdraw, POST /deposit], false]
    progress: &100 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *32
        fault: null
        steps: &85
        - *53
        - *54
        - *6
        - *79
        - {slot: B, statement: &81 {Sql: [[UPDATE counters SET total = $1, ["8"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        events: *34
        trace: *35
        reached: 0
        exchanges: &86 [*55, *23]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743971.010973, length: 0.13114190101623535}
          changes: &82
          - *56
          - table: *1
            row: [likes, "8", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: &83
        - *80
        - &90 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *58
        - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [total], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *81, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *61
        events: *29
        trace: *30
        reached: 0
        exchanges: &84 [*23, *55]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743970.8492424, length: 0.13985157012939453}
          changes: *82
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *83
          events: *29
          trace: *30
          reached: 0
          exchanges: *84
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743971.3093085, length: 0.22374272346496582}
            changes: *82
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *85
          events: *34
          trace: *35
          reached: 0
          exchanges: *86
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743971.5591035, length: 0.1556088924407959}
            changes: *82
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *85
          events: *34
          trace: *35
          reached: 0
          exchanges: *86
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743972.382089, length: 0.2877161502838135}
            changes: *82
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *40
            fault: null
            steps: &88
            - *53
            - *54
            - *68
            - *87
            - *37
            - *6
            events: *42
            trace: *43
            reached: 1
            exchanges: *86
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743971.1662703, length: 0.11487293243408203}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *88
            events: *42
            trace: *43
            reached: 1
            exchanges: *86
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743971.7639945, length: 0.15184521675109863}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *88
            events: *42
            trace: *43
            reached: 1
            exchanges: *86
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743971.9292207, length: 0.14540815353393555}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *71
      - Schedule:
          run:
            plan: *72
            fault: null
            steps:
            - *53
            - *54
            - *6
            - *68
            - *87
            - *37
            events: *74
            trace: *75
            reached: 1
            exchanges: *86
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743972.7616398, length: 0.255218505859375}
              changes: &93
              - *89
              - *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &111 {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *80
            - *90
            - *91
            - &94 {slot: A, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *58
            events: &113 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace: &114
            - *92
            - [&96 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&97 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&98 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *84
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743975.499146, length: 0.15314388275146484}
              changes: *93
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &116 {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *80
            - *90
            - *58
            - *91
            - *94
            - *61
            events: &119 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace: &120
            - *92
            - *95
            - [*96, 3]
            - [*97, 4]
            - [*98, 2]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *84
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743975.6727927, length: 0.16039109230041504}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: *99
        fix: Abandoned
  - operations: [[POST /deposit, POST /withdraw], false]
    progress: *100
    background_tables: []
    evidence:
      serial:
      - plan: *32
        fault: null
        steps: &106
        - *8
        - *9
        - *6
        - *68
        - *73
        - *37
        events: *34
        trace: *35
        reached: 0
        exchanges: &107 [*14, *62]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743973.3567443, length: 0.23665595054626465}
          changes: &103
          - *16
          - *101
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: &104
        - *102
        - &112 {slot: B, statement: &108 {Sql: [[UPDATE counters SET total = $1, ["-2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *58
        - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [total], first: ["-2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *94
        - *61
        events: *29
        trace: *30
        reached: 0
        exchanges: &105 [*62, *14]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743973.0802588, length: 0.25203633308410645}
          changes: *103
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *104
          events: *29
          trace: *30
          reached: 0
          exchanges: *105
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743973.8297484, length: 0.20272278785705566}
            changes: *103
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *106
          events: *34
          trace: *35
          reached: 0
          exchanges: *107
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743974.0615861, length: 0.25824451446533203}
            changes: *103
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *106
          events: *34
          trace: *35
          reached: 0
          exchanges: *107
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743974.9531143, length: 0.2555975914001465}
            changes: *103
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *40
            fault: null
            steps: &109
            - *8
            - *9
            - *44
            - &110 {slot: B, statement: *108, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *6
            events: *42
            trace: *43
            reached: 1
            exchanges: *107
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743973.6222053, length: 0.18651103973388672}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *109
            events: *42
            trace: *43
            reached: 1
            exchanges: *107
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743974.3825927, length: 0.23323464393615723}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *109
            events: *42
            trace: *43
            reached: 1
            exchanges: *107
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743974.6753747, length: 0.24113798141479492}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *71
      - Schedule:
          run:
            plan: *72
            fault: null
            steps:
            - *8
            - *9
            - *6
            - *44
            - *110
            - *37
            events: *74
            trace: *75
            reached: 1
            exchanges: *107
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743975.2555714, length: 0.20799660682678223}
              changes: &115
              - table: *1
                row: [likes, "-2", "0"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *111
            fault: null
            steps:
            - *102
            - *112
            - &117 {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &118 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *58
            events: *113
            trace: *114
            reached: 1
            exchanges: *105
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743975.8692985, length: 0.1277484893798828}
              changes: *115
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *116
            fault: null
            steps:
            - *102
            - *112
            - *58
            - *117
            - *118
            - *61
            events: *119
            trace: *120
            reached: 1
            exchanges: *105
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743976.0218039, length: 0.12281370162963867}
              changes: *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: *121
        fix: Abandoned
  unchecked: []
  independent: []
  aborted: null
