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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &85 [POST /graphql like, POST /graphql touch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:28660"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 48]], &2 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes "{\"query\": \"mutation { like }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &9 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &16 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &17 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &18 {Sql: [[DELETE FROM invoices WHERE order_id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &10 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 2480167815, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &12 {actor: A, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &5 [&13 {slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &40
        - &15
          table: &1
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "1", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:28660"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 49]], *2]
    body: !bytes "{\"query\": \"mutation { touch }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: &65
      - &52 {slot: A, statement: &54 {Sql: [[SELECT touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &58 {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &53 {slot: A, statement: &59 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &66 [[{id: &55 {actor: A, label: 2323093942, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &56 {actor: A, label: 3274301023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: *5
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &67
        - &57
          table: *1
          row: [likes, "1", "0"]
          count: -1
        - &90
          table: *1
          row: [likes, "1", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /graphql like, POST /graphql like], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &33 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &34
        - *6
        - *7
        - *8
        - &68 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &20 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: &21 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &36
        - &38 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &87 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&73 {id: &22 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&74 {id: &23 {actor: B, label: 2480167815, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &37 [*13, &24 {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &25 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798745699.9240494, length: 0.17259502410888672}
          changes: &26
          - *15
          - table: *1
            row: [likes, "2", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [21484, 21910, 23121, 29505, 33205, 33979, 34023, 34035, 36293, 37119, 37287, 38837, 39423, 42219, 42259, 42505, 42605, 42633, 42767, 42999, 44265, 46701]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &31
        - &76 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &39 {actor: B, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&95 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&96 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &32 [*24, *13]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745700.1535506, length: 0.2663595676422119}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745700.8357582, length: 0.3071157932281494}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745701.1930234, length: 0.23962879180908203}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745702.2173996, length: 0.382413387298584}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &42
            - *6
            - *7
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            events: &43 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &44
            - *38
            - &82 [&46 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &83 [&47 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &100 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&48 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745700.473156, length: 0.3116767406463623}
              changes: *40
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745701.5040097, length: 0.26061153411865234}
              changes: *40
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745701.801795, length: 0.3592550754547119}
              changes: *40
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *34
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *38
            - *45
            - [*46, 3]
            - [*47, 4]
            - [*48, 2]
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745702.7785342, length: 0.3386397361755371}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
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
          traces: [[*10, [{file: server.py, line: 18, function: one, is_package: false}, &50 {file: server.py, line: 78, function: like, is_package: false}, &49 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*11, [&51 {file: server.py, line: 79, function: like, is_package: false}, *49]]]
          naming_table: [[1425953286, *50], [2480167815, *51]]
        fix: Untried
  - operations: [[POST /graphql touch, POST /graphql touch], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *33
        fault: null
        steps:
        - *52
        - *53
        - {slot: B, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &60 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &61 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &70 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&71 [{id: *55, position: 0, pauses_before: 0, is_uncontended: false}, 0], &72 [{id: *56, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&88 {id: &62 {actor: B, label: 2323093942, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&89 {id: &63 {actor: B, label: 3274301023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *37
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745703.1957958, length: 0.4058096408843994}
          changes: &64
          - *57
          - table: *1
            row: [likes, "1", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - &91 {slot: B, statement: *54, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *58, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: B, statement: *59, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *60, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *61, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &75 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&93 [{id: *62, position: 0, pauses_before: 0, is_uncontended: false}, 0], &94 [{id: *63, position: 0, pauses_before: 0, is_uncontended: false}, 1], &78 [{id: *55, position: 1, pauses_before: 0, is_uncontended: true}, 2], &79 [{id: *56, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *32
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745703.6207752, length: 0.11542558670043945}
          changes: *64
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *3
          fault: null
          steps: *65
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: *66
          reached: 0
          exchanges: *5
          endings: {A: *14}
          logs: {}
          state:
            clock: {start: 1798745703.7995992, length: 0.2600064277648926}
            changes: *67
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
  - operations: [[POST /graphql touch, POST /graphql like], false]
    progress: &86 {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *33
        fault: null
        steps: &81
        - *52
        - *53
        - *68
        - *69
        events: *70
        trace: [*71, *72, [*73, 2], [*74, 3]]
        reached: 0
        exchanges: *37
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745704.6088393, length: 0.49723339080810547}
          changes: &80
          - *57
          - table: *1
            row: [likes, "2", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps: &84
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *58, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *75
        trace: [*76, *77, *78, *79]
        reached: 0
        exchanges: *32
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745704.1588624, length: 0.37825775146484375}
          changes: *80
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*56], swaps_workers: false}
            fault: null
            steps: *81
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*71, *82, *83, [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745705.2134156, length: 0.33740901947021484}
              changes: *80
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps: *84
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*76, [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745705.6277838, length: 0.41278553009033203}
              changes: *80
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [*85, false]
    progress: *86
    background_tables: []
    evidence:
      serial:
      - plan: *33
        fault: null
        steps:
        - *6
        - *7
        - *8
        - &98 {slot: B, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *58, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &99 {slot: B, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *35
        trace:
        - *38
        - *45
        - *87
        - [*88, 3]
        - [*89, 4]
        reached: 0
        exchanges: *37
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745706.7188401, length: 0.44347333908081055}
          changes: &97
          - *15
          - *90
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps: &101
        - *91
        - *92
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - *93
        - *94
        - [*95, 2]
        - [*96, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: *32
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745706.1640546, length: 0.4926910400390625}
          changes: *97
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *41
            fault: null
            steps:
            - *6
            - *7
            - *98
            - *99
            - *8
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *38
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *100
            - [*48, 4]
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745707.2455962, length: 0.28862476348876953}
              changes: *97
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*63], swaps_workers: false}
            fault: null
            steps: *101
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *93
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745707.6271265, length: 0.46013426780700684}
              changes: *97
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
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
