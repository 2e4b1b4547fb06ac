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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /reset_total, POST /touch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reset_total"
    headers: &2 [[host, !bytes "127.0.0.1:19944"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
          clock: {start: 1798745660.2396612, length: 0.23871564865112305}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [15774, 15833, 21067, 24439, 37215, 37707, 37967, 38331, 38401, 39609, 39923, 40227, 41023, 41211, 41411, 41853, 42709, 43501, 43903, 44083, 45007, 46731]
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
          clock: {start: 1798745660.5114677, length: 0.29558610916137695}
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
              clock: {start: 1798745660.8646889, length: 0.2552978992462158}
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
          clock: {start: 1798745661.4400096, length: 0.23917889595031738}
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
          clock: {start: 1798745661.7151148, length: 0.27293968200683594}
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
            clock: {start: 1798745662.2475, length: 0.20868420600891113}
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
            clock: {start: 1798745662.5036256, length: 0.21184301376342773}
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
            clock: {start: 1798745663.2596655, length: 0.3163876533508301}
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
              clock: {start: 1798745662.0547104, length: 0.15122509002685547}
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
              clock: {start: 1798745662.7606645, length: 0.20139288902282715}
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
              clock: {start: 1798745662.9879344, length: 0.24298715591430664}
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
      - {Window: [[race, 1], {opener: *28, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*28, [&79 {file: server.py, line: 18, function: one, is_package: false}, &54 {file: server.py, line: 86, function: touch, is_package: false}, &53 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*29, [&55 {file: server.py, line: 87, function: touch, is_package: false}, *53]]]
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
          clock: {start: 1798745663.9930394, length: 0.2246098518371582}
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
          clock: {start: 1798745663.7395716, length: 0.21634769439697266}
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
              clock: {start: 1798745664.239837, length: 0.2526733875274658}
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
            clock: {start: 1798745664.725882, length: 0.2729532718658447}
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
            clock: {start: 1798745665.0286908, length: 0.23262906074523926}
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
            clock: {start: 1798745665.8612719, length: 0.35498738288879395}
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
              clock: {start: 1798745664.5203583, length: 0.1918628215789795}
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
              clock: {start: 1798745665.3022785, length: 0.26303863525390625}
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
              clock: {start: 1798745665.5990584, length: 0.2478656768798828}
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
      - {Window: [[race, 2], {opener: *15, unaffected: []}]}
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
          clock: {start: 1798745666.6075137, length: 0.1528620719909668}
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
          clock: {start: 1798745666.3038952, length: 0.252622127532959}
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
            clock: {start: 1798745667.035376, length: 0.2907218933105469}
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
            clock: {start: 1798745667.3542867, length: 0.29247522354125977}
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
            clock: {start: 1798745668.5525036, length: 0.4487888813018799}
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
              clock: {start: 1798745666.8195407, length: 0.14559316635131836}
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
              clock: {start: 1798745667.7056854, length: 0.27170538902282715}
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
              clock: {start: 1798745668.0725164, length: 0.4531872272491455}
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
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
              clock: {start: 1798745669.1576953, length: 0.23448872566223145}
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
